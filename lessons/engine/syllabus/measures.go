package syllabus

import (
	"fmt"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/runner"
)

// A lesson shows the measures of its scenario, one row for each variant, where
// it has a line
//
//	{{measures HEAD; NAME=TITLE; NAME=TITLE|WORD}}
//
// HEAD is the title of the variant column. The optional WORD replaces the value
// "none" in its column: use "never" for a time, where "none" would read as zero.
// "|VALUE=WORD" replaces another value, and can be repeated.
// All numbers come from the runs.
const (
	measuresOpen  = "{{measures "
	measuresClose = "}}"
)

// WithMeasures replaces each {{measures …}} line of a text with a table. results are the
// runs of all variants. It fails if the line names a measure that they lack.
func WithMeasures(text string, results []*runner.Result) (string, error) {
	lines := strings.Split(text, "\n")
	for i, l := range lines {
		spec, ok := strings.CutPrefix(l, measuresOpen)
		if !ok {
			continue
		}
		columns, err := measureColumns(strings.TrimSuffix(spec, measuresClose), results)
		if err != nil {
			return "", err
		}
		lines[i] = measureTable(columns, results)
	}
	return strings.Join(lines, "\n"), nil
}

// HasMeasures reports whether a text asks for the table.
func HasMeasures(text string) bool { return strings.Contains(text, measuresOpen) }

// column describes one column of the table. The first lists the variants and has
// no measure.
type column struct {
	measure, title string
	words          []string // each "WORD" or "VALUE=WORD"
}

// cell returns the column's text for one run.
func (c column) cell(r *runner.Result) string {
	value := r.Measure(c.measure)
	for _, word := range c.words {
		if word != "" && !strings.Contains(word, "=") {
			word = "none=" + word
		}
		if text, ok := strings.CutPrefix(word, value+"="); ok {
			return text
		}
	}
	return value
}

func measureColumns(spec string, results []*runner.Result) ([]column, error) {
	known := slicex.Map(results[0].Measures, func(m runner.Measured) string { return m.Name })
	var out []column
	for i, part := range strings.Split(spec, ";") {
		name, title, isMeasure := strings.Cut(strings.TrimSpace(part), "=")
		switch {
		case i == 0:
			out = append(out, column{title: name})
		case !isMeasure || !slices.Contains(known, name):
			return nil, fmt.Errorf("%q is no measure of the scenario; known: %s", name, strings.Join(known, ", "))
		default:
			words := strings.Split(title, "|")
			out = append(out, column{name, words[0], words[1:]})
		}
	}
	return out, nil
}

func measureTable(columns []column, results []*runner.Result) string {
	lines := []string{
		row(slicex.Map(columns, func(c column) string { return c.title })),
		strings.Repeat("|---", len(columns)) + "|",
	}
	for _, r := range results {
		cells := slicex.Map(columns[1:], func(c column) string { return c.cell(r) })
		lines = append(lines, row(slices.Insert(cells, 0, r.Variant)))
	}
	return strings.Join(lines, "\n")
}

func row(cells []string) string { return "| " + strings.Join(cells, " | ") + " |" }
