package listing

import (
	"slices"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// AroundChanges shortens the result of [Changes] for a list of steps. It keeps each change with the steps next to it,
// and all steps that a moved line passes. The ellipsis replaces the steps that it leaves out between those.
func AroundChanges(steps []catalog.CodeLine, ellipsis string) (kept []catalog.CodeLine) {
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
			kept = append(kept, catalog.CodeLine{Text: ellipsis})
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
