package layout

import (
	"slices"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
)

// mostWritten is the largest number of values that a row spells out in full. More would drift far from their writes.
const mostWritten = 8

// keepsValues reports whether a lane's values get [Sign.Written].
func (p planner) keepsValues(lane int) bool {
	row := p.run.RowOf(lane)
	stored := row == nil || slices.Contains([]scene.RowKind{scene.RowData, scene.RowRule, scene.RowToken, scene.RowCounter}, row.Kind)
	return stored && len(p.run.Lanes[lane].Value) <= mostWritten
}

// ValueBox is the room of a written value in its row, in a painter's unit.
type ValueBox struct {
	X, Width float64
	Chained  bool // the next value follows directly, so an arrow joins them: "120 → 80"
}

// Spread moves the values of a row apart, to the right if possible. Chained values grow by the width of an arrow.
// It reports whether all fit between left and right. The page's spread.js does the same.
func Spread(boxes []ValueBox, arrow, left, right float64) bool {
	chain := func(i int) bool {
		b := &boxes[i]
		overlaps := b.X+b.Width > boxes[i+1].X
		if overlaps && !b.Chained {
			b.Chained, b.Width = true, b.Width+arrow
		}
		return overlaps
	}
	last := len(boxes) - 1
	if last < 0 {
		return true
	}
	for i := range last {
		if chain(i) {
			boxes[i+1].X = boxes[i].X + boxes[i].Width
		}
	}
	boxes[last].X = min(boxes[last].X, right-boxes[last].Width)
	for i := last - 1; i >= 0; i-- {
		if chain(i) {
			boxes[i].X = boxes[i+1].X - boxes[i].Width
		}
	}
	return boxes[0].X >= left
}
