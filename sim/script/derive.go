package script

import (
	"maps"
	"slices"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/base/textfile"
	"github.com/lockstep-sim/lockstep/base/verbs"
)

// VariantWith returns a copy of the variant with these parameters set. The new settings have
// no position. An unknown parameter or an invalid value gives an error.
func (s *Scenario) VariantWith(v *Variant, params map[string]string) (*Variant, error) {
	out := *v
	out.Set = slices.Clone(v.Set)
	for _, name := range slices.Sorted(maps.Keys(params)) {
		if err := s.CheckSetting(name, params[name]); err != nil {
			return nil, err
		}
		out.Set = append(slices.DeleteFunc(out.Set, sets(name)), Setting{Word{Text: name}, Value{Text: params[name]}})
	}
	if kind, set := params["kind"]; set && kind != s.ParamsOf(v)["kind"] {
		out.RemovedKind = ""
		s.replaceKind(&out, s.ParamsOf(&out))
	}
	return &out, nil
}

// ParseFault reads an additional fault for a variant of s. The text is a fault line
// without "fault" and without a condition, such as "pause A at 1s for 5s". The error is
// an [Errors] that has name as its file.
func (s *Scenario) ParseFault(v *Variant, name, text string) (Fault, error) {
	alone := *s
	alone.File, alone.Variants, alone.Faults = name, []Variant{*v}, nil
	p := &parser{scn: &alone, roster: newRoster(&alone)}
	if at, why := textfile.Bad(text); why != "" {
		p.fail(firstPos.shift(at), "%s", why)
		return Fault{}, p.errs
	}
	src := source{name: Word{Pos: firstPos}, pos: firstPos}
	src.addTokens(textfile.Narrow(text), nil, firstPos)
	p.fault(src)
	f := alone.Faults[0]
	if len(f.When) > 0 {
		p.fail(f.When[0].Pos, "an added fault takes no condition")
	}
	if len(p.errs) == 0 {
		p.references()
		p.known()
		p.faultConditions(p.roster.participants(alone.Variants))
	}
	if len(p.errs) > 0 {
		return Fault{}, p.errs.sorted()
	}
	if f.Place != nil {
		f.Place.Command.Text = s.successorCommand(v, f.Place.Command.Text)
	}
	return f, nil
}

// FormatVariant returns a scenario file with v as its only variant and the lines of s
// that apply to it. Comments, narration, questions, puzzle lines, traces and unused parameters are left out.
// Unlike [Format], it accepts a parsed scenario whose lists were edited. The error is an [Errors] if the
// result is not a valid file.
func (s *Scenario) FormatVariant(v *Variant) ([]byte, error) {
	out, name := *s, v.Name.Text
	out.Variants, out.Goldens = []Variant{*v}, nil
	out.Tells, out.Asks = nil, nil // an edit may have made them false
	out.Puzzle = nil               // they are about all variants, and would open a board in place of this run
	out.Clients = only(name, s.Clients, func(c *Client) *[]Word { return &c.When })
	out.Schema, out.Faults = s.SchemaOf(name), s.FaultsOf(name)
	out.Marks = only(name, s.Marks, func(m *Mark) *[]Word { return &m.When })
	out.Expects = only(name, s.Expects, func(e *Expect) *[]Word { return &e.When })
	out.Measures = only(name, s.Measures, func(m *Measure) *[]Word { return &m.When })
	draft, err := readLines(s.File, out.reformat())
	if err != nil {
		return nil, err
	}
	needed := paramNames(Params())
	for _, ref := range draft.refs {
		needed = append(needed, ref.name)
	}
	unused := func(set Setting) bool { return !slices.Contains(needed, set.Name.Text) }
	out.Params = slices.DeleteFunc(slices.Clone(s.Params), unused)
	out.Variants[0].Set = slices.DeleteFunc(slices.Clone(v.Set), unused)
	text := out.reformat()
	if _, err := Parse(s.File, text); err != nil {
		return nil, err
	}
	return text, nil
}

// only returns the items that apply to a variant, without their conditions.
func only[T any](variant string, items []T, when func(*T) *[]Word) []T {
	var out []T
	for _, item := range items {
		if Applies(*when(&item), variant) {
			*when(&item) = nil
			out = append(out, item)
		}
	}
	return out
}

// perRow is how many steps or parameters reformat puts on a row, to stay below MaxLine.
const perRow = 6

// stepsPerRow returns perRow, or 1 for a client with variables, labels or SQL, whose steps can be long.
// A statement that is continued by one space has to stay on the client's own line.
func stepsPerRow(c *Client) int {
	if slices.ContainsFunc(c.Steps, func(st Step) bool { return st.continuationIndent() == 1 }) {
		return len(c.Steps)
	}
	if slices.ContainsFunc(c.Steps, func(st Step) bool { return len(st.Into) > 0 || st.Label != "" || st.IsSQL() }) {
		return 1
	}
	return perRow
}

// reformat replaces the layout of s with the canonical one and returns the text.
func (s *Scenario) reformat() []byte {
	s.lines = nil
	for _, l := range s.layout() {
		if l.directive == "client" {
			l.rows = nil
			for steps := range slices.Chunk(s.Clients[l.from].Steps, stepsPerRow(&s.Clients[l.from])) {
				l.rows = append(l.rows, row{steps: len(steps)})
			}
		}
		for ; l.directive == "param" && l.to-l.from > perRow; l.from += perRow {
			part := l
			part.to = l.from + perRow
			s.lines = append(s.lines, part)
		}
		s.lines = append(s.lines, l)
	}
	return Format(s)
}

// ExpectedFailures returns a variant's expectations that allow an attempt to get a lock to fail. If one of them is
// met, a run does not take that failure for a mistake in the file.
func (s *Scenario) ExpectedFailures(variant string) []Expect {
	return slicex.Filter(slices.Concat(s.Expects, s.refusals), func(e Expect) bool {
		isAttempt := e.Subject.Name == "step" && e.Subject.Field == "" && verbs.Has(e.Subject.Verb, verbs.Asks|verbs.Wraps)
		return Applies(e.When, variant) && isAttempt && !e.wants("=", "ok")
	})
}

// KeepExpectedFailures drops all other expectations, for a scenario that is derived from a variant. Only the expected
// errors stay in Expects, and so in the scenario's file: whether a busy lock refuses a client depends on the times.
func (s *Scenario) KeepExpectedFailures(variant string) {
	failures := s.ExpectedFailures(variant)
	s.Expects, s.refusals = nil, nil
	for _, e := range failures {
		if e.wants("=", "error") || e.wants("!=", "ok") {
			s.Expects = append(s.Expects, e)
		} else {
			s.refusals = append(s.refusals, e)
		}
	}
}

func (e Expect) wants(op, word string) bool { return e.Op == op && e.Want[0].Text == word }
