package figure

import (
	"math"
	"slices"
)

// Between returns the cursor that has covered a share, from 0 to 1, of the columns from one step to a later one.
// It stays before the later step, and shows the state of the last step that it has passed.
func (f *Figure) Between(from, to int, share float64) Cursor {
	first, last := f.columns.of(from), f.columns.of(to)
	x := first + int(share*float64(last-first))
	step := max(from, min(f.columns.lastStepIn(x), to-1))
	return Cursor{Step: step, Ahead: max(x-f.columns.of(step), 0), Moving: true}
}

// moveAhead puts the present some columns after its step. All that lasts is drawn up to there.
func (p *painter) moveAhead(columns int) {
	p.ahead = min(columns, p.edge-1-p.x(p.step))
	now := max(p.x(p.step)+p.ahead+1, p.now)
	p.steps = append(p.steps, slices.Repeat([]int{p.step}, now-p.now)...)
	p.now = now
}

// present returns the column of the present, and its time in ms.
func (p *painter) present() (x int, ms float64) {
	x, ms = p.x(p.step)+p.ahead, p.run.Steps[p.step].At
	if p.ahead > 0 && p.step < p.scale.Last {
		onAxis := math.Floor(p.axis.Time(float64(x - p.left + p.first)))
		ms = max(ms, min(onAxis, p.run.Steps[p.step+1].At))
	}
	return x, ms
}
