package script

import (
	"bytes"
	_ "embed"
	"fmt"
	"slices"
	"strings"
	"text/template"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/internal/stage"
)

//go:embed reference.md.tmpl
var referenceText string

//go:embed example.scn
var example string

// mistaken is the file whose errors the reference shows.
const mistaken = `title Three mistakes
store redis
lock lock:order:1
variant only expect violaton mutual-exclusion
client A: aquire; work 400; release
expect A.release = ok
`

// Reference returns the text of docs/scenario-language.md, generated from the tables
// that drive the parser.
func Reference() []byte {
	_, mistakes := Parse("order.scn", []byte(mistaken))
	t := template.Must(template.New("reference").Funcs(template.FuncMap{
		"table": entryTable, "rows": summaryTable, "subjects": subjectTable, "argRows": argsTable,
		"codes": codes, "verbs": verbTable, "params": paramTable, "defaultKind": defaultKind,
	}).Parse(referenceText))
	var out bytes.Buffer
	// Writing to memory cannot fail, and the tests catch mistakes in the template.
	_ = t.Execute(&out, map[string]any{
		"Example": example, "Mistakes": fmt.Sprintln(mistakes),
		"Directives": Directives(), "Verdicts": Verdicts(), "Verbs": verbEntries(false),
		"ServiceVerbs": verbEntries(true), "Outcomes": Outcomes(),
		"Faults": Faults(), "Subjects": Subjects(), "Invariants": Invariants(),
		"DefaultInvariants": defaultInvariants(),
		"Params":            Params(), "Kinds": kindEntries(), "Stores": Stores(),
		"ResourceCommands": resourceCommands, "Operators": operators,
		"MaxName": maxName, "MaxShown": maxShown, "MaxNumber": stage.MaxInteger, "Least": minDurations(),
	})
	return out.Bytes()
}

func kindEntries() []Entry {
	var entries []Entry
	for _, name := range kindNames() {
		if strings.Contains(name, "/textbook") { // deprecated; see docs/upgrading.md
			continue
		}
		kind := kindOf(name)
		entries = append(entries, Entry{Name: name, Args: strings.Join(kind.Stores, ", "), Summary: kind.Summary})
	}
	return entries
}

// entryTable shows the syntax, meaning and example of each row.
func entryTable(rows []Entry) string {
	return markdownTable([]string{"write", "meaning", "example"}, rows, func(e Entry) []string {
		return []string{code(strings.TrimSpace(e.Name + " " + e.Args)), e.Summary, code(e.Example)}
	})
}

// verbTable is like entryTable, with a column for the stores.
func verbTable(rows []Entry) string {
	return markdownTable([]string{"write", "stores", "meaning", "example"}, rows, func(e Entry) []string {
		return []string{code(strings.TrimSpace(e.Name + " " + e.Args)), stage.FindVerb(e.Name).On.String(), e.Summary, code(e.Example)}
	})
}

func paramTable(params []Param) string {
	return markdownTable([]string{"parameter", "type", "default", "stores", "meaning"}, stage.Params, func(row stage.Param) []string {
		p := params[slices.IndexFunc(params, isNamed(row.Name))]
		value := code(p.Default)
		if p.Name == "kind" {
			value = "by store"
		}
		return []string{code(p.Name), paramType(p), value, row.On.String(), p.Summary}
	})
}

// subjectTable shows the values in a column of their own.
func subjectTable(rows []Entry) string {
	return markdownTable([]string{"subject", "value", "meaning", "example"}, rows, func(e Entry) []string {
		return []string{code(e.Name), e.Args, e.Summary, code(e.Example)}
	})
}

// argsTable shows Args in a column of its own.
func argsTable(name, args, summary string, rows []Entry) string {
	return markdownTable([]string{name, args, summary}, rows, func(e Entry) []string {
		return []string{code(e.Name), e.Args, e.Summary}
	})
}

func summaryTable(name, summary string, rows []Entry) string {
	return markdownTable([]string{name, summary}, rows, func(e Entry) []string {
		return []string{code(e.Name), e.Summary}
	})
}

func markdownTable[T any](head []string, rows []T, cells func(T) []string) string {
	line := func(cells []string) string { return "| " + strings.Join(cells, " | ") + " |\n" }
	var b strings.Builder
	b.WriteString(line(head))
	b.WriteString("|" + strings.Repeat("---|", len(head)) + "\n")
	for _, row := range rows {
		b.WriteString(line(cells(row)))
	}
	return b.String()
}

func paramType(p Param) string {
	switch {
	case p.Name == "kind":
		return "see below"
	case p.Type == TypeChoice:
		return codes(p.Choices)
	case p.Range != nil:
		return fmt.Sprintf("%s, %v", p.Type, p.Range)
	}
	return string(p.Type)
}

// minDurations lists the directives, parameters and options that have a minimum.
func minDurations() string {
	var out []string
	add := func(name string, least time.Duration) {
		if least > 0 {
			out = append(out, fmt.Sprintf("%s %v", code(name), least))
		}
	}
	add("until", minUntil)
	for _, p := range stage.Params {
		add(p.Name, p.Least)
	}
	for _, v := range stage.Verbs {
		for _, o := range v.Options {
			add(o.Name, o.Least)
		}
	}
	slices.Sort(out)
	return strings.Join(slices.Compact(out), ", ")
}

func code(s string) string { return "`" + s + "`" }

func codes(words []string) string { return strings.Join(slicex.Map(words, code), " ") }
