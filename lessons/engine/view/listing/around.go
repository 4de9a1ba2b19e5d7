package listing

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// AroundChanges shortens the result of [Changes] for a list of steps, which may be indented below headings.
// It keeps each change with its heading and the steps next to it, and all steps that a moved line passes.
// An ellipsis replaces the steps that it leaves out between those.
func AroundChanges(lines []catalog.CodeLine) (kept []catalog.CodeLine) {
	if !slices.ContainsFunc(lines, isIndented) {
		return shorten(lines, "")
	}
	for len(lines) > 0 {
		end := 1
		for end < len(lines) && isIndented(lines[end]) {
			end++
		}
		heading, steps := lines[0], shorten(lines[1:end], "  ")
		if heading.Sign != "" || steps != nil {
			kept = append(append(kept, heading), steps...)
		}
		lines = lines[end:]
	}
	return kept
}

func isIndented(l catalog.CodeLine) bool { return strings.HasPrefix(l.Text, " ") }

func shorten(steps []catalog.CodeLine, indent string) (kept []catalog.CodeLine) {
	last := -1
	for i, step := range steps {
		if !isNearChange(steps, i) && !isPassed(steps, i) {
			continue
		}
		switch {
		case last < 0 || last == i-1:
		case last == i-2: // an ellipsis would be no shorter
			kept = append(kept, steps[i-1])
		default:
			kept = append(kept, catalog.CodeLine{Text: indent + "…"})
		}
		kept, last = append(kept, step), i
	}
	return kept
}

func isNearChange(steps []catalog.CodeLine, i int) bool {
	near := steps[max(i-1, 0):min(i+2, len(steps))]
	return slices.ContainsFunc(near, func(l catalog.CodeLine) bool { return l.Sign != "" })
}

// isPassed reports whether a line is removed on one side of a step, and added on the other.
func isPassed(steps []catalog.CodeLine, i int) bool {
	for _, before := range steps[:i] {
		for _, after := range steps[i+1:] {
			if before.Text == after.Text && before.Sign != "" && after.Sign != "" && before.Sign != after.Sign {
				return true
			}
		}
	}
	return false
}
