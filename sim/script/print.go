package script

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
)

// printTitle puts a no-break space before each # that would start a comment. The parser
// reads it as a space.
func printTitle(s *Scenario, _ line) []string {
	return []string{strings.TrimPrefix(strings.ReplaceAll(" "+s.Title, " #", "\u00a0#"), " ")}
}

func printStore(s *Scenario, _ line) []string {
	return []string{strings.Join(slicex.Map(s.Stores, s.spelling), " ")}
}

func printLock(s *Scenario, _ line) []string { return []string{strings.Join(texts(s.Locks), " ")} }

func printResource(r Resource) string {
	out := r.Name.Text + "=" + r.Initial.Text
	if r.Min != nil {
		out += " min=" + r.Min.Text
	}
	return out
}

func printUntil(s *Scenario, _ line) []string { return []string{s.Until.Text} }

func printVariant(v Variant) string {
	out := v.Name.Text
	if len(v.Set) > 0 {
		out += " " + spaced(v.Set, printSetting)
	}
	if v.Verdict != NoVerdict {
		out += " expect " + string(v.Verdict)
	}
	if len(v.Violates) > 0 {
		out += " " + strings.Join(texts(v.Violates), ", ")
	}
	return out
}

func printSchema(s *Scenario, l line) []string {
	line := s.Schema[l.from]
	return []string{line.Statement.Text + cmp.Or(condition(line.When), semicolonBefore(l.rows, true))}
}

func printRule(s *Scenario, l line) []string {
	r := s.Rules[l.from]
	return []string{r.Name.Text + " " + r.Op + " " + r.Limit.Text + ": " + r.Query.Text + semicolonBefore(l.rows, true)}
}

// semicolonBefore returns the semicolon that keeps the comments of some rows apart from the code before them, or "".
// Without SQL, a "#" in the same row needs none.
func semicolonBefore(rows []row, hasSQL bool) string {
	comment := rows[0].comment
	if len(rows) > 1 || comment != "" && (hasSQL || comment[0] != '#') {
		return ";"
	}
	return ""
}

// printClient returns the rows with their indentation.
func printClient(s *Scenario, l line) []string {
	c := s.Clients[l.from]
	out := make([]string, len(l.rows))
	out[0] = c.heading() + condition(c.When) + ":"
	left := c.Steps
	for i, r := range l.rows {
		for _, st := range left[:r.steps] {
			out[i] = withStep(out[i], st)
			left = left[1:]
			if len(left) > 0 {
				out[i] += ";"
			} else {
				out[i] += semicolonBefore(l.rows[i:], slices.ContainsFunc(c.Steps, Step.IsSQL))
			}
		}
	}
	return out
}

// withStep appends a step to a row. A statement has to begin on a line that is indented less than its further lines.
func withStep(row string, st Step) string {
	room, lastLine := st.continuationIndent(), row[strings.LastIndexByte(row, '\n')+1:]
	margin := indent
	if room > 0 {
		margin = indent[:min(len(indent), room-1)]
	}
	switch {
	case row == "":
		return margin + st.String()
	case room > 0 && indentOf(lastLine) >= room:
		return row + "\n" + margin + st.String()
	}
	return row + " " + st.String()
}

// heading returns the name of a client, with the size and interval of a group.
func (c *Client) heading() string {
	out := c.Name.Text
	if c.Count != nil {
		out += "[" + c.Count.Text + "]"
	}
	if c.Every != nil {
		out += " every " + c.Every.Text
	}
	return out
}

func printFault(f Fault) string { return f.String() + condition(f.When) }

func printMark(m Mark) string {
	out := m.Name.Text + " at " + orEnd(m.At)
	if m.After != nil {
		out = m.Name.Text + " after " + m.After.String()
	}
	if m.On.Text != "" {
		out += " on " + m.On.Text
	}
	if m.Says.Text != "" {
		out += " " + m.Says.Text
	}
	return out + condition(m.When)
}

func printExpect(e Expect) string { return e.String() + condition(e.When) }

func printTrace(g Golden) string { return g.Variant.Text }

// String returns the step as written.
func (st Step) String() string {
	var parts []string
	switch {
	case st.At != nil:
		parts = append(parts, "at", st.At.Text)
	case st.After != nil:
		parts = append(parts, "after", st.After.Text)
	}
	switch {
	case st.If != nil && st.If.BeforeDelay:
		parts = slices.Insert(parts, 0, st.If.String())
	case st.If != nil:
		parts = append(parts, st.If.String())
	}
	if len(st.Into) > 0 {
		parts = append(parts, st.Variables(), "=")
	}
	if !st.IsSQL() {
		parts = append(parts, st.Verb.Text)
	}
	for _, arg := range st.Args {
		parts = append(parts, arg.Text)
	}
	if st.Label != "" {
		parts = append(parts, `"`+st.Label+`"`)
	}
	for _, opt := range st.Opts {
		parts = append(parts, printSetting(opt))
	}
	parts = append(parts, texts(st.Flags)...)
	return strings.Join(parts, " ")
}

// Variables returns the names before the step's "=" as written, such as "status, amount", or "" if it has none.
func (st Step) Variables() string { return strings.Join(texts(st.Into), ", ") }

// String returns the condition as written, with its "if".
func (c Condition) String() string {
	text := "if " + c.Variable.Text + " " + c.Op
	if c.TestsNull() {
		return text
	}
	return text + " " + c.Value.Text
}

// String returns the expectation as written, without "expect" and the condition.
func (e Expect) String() string {
	return e.Subject.String() + " " + e.Op + " " + e.wanted()
}

func (e Expect) wanted() string {
	return strings.Join(slicex.Map(e.Want, func(v Value) string { return v.Text }), ", ")
}

func printSetting(s Setting) string { return s.Name.Text + "=" + s.Value.Text }

func printWord(w Word) string { return w.Text }

func spaced[T any](list []T, text func(T) string) string {
	return strings.Join(slicex.Map(list, text), " ")
}

// condition returns " when variant=…", or "" for a line that applies to all variants.
func condition(when []Word) string {
	if len(when) == 0 {
		return ""
	}
	return " when variant=" + strings.Join(texts(when), ",")
}
