package layout

import (
	"cmp"
	"slices"
	"sort"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// fixedRuler returns the scale of a run whose axis stays while a dial changes it, or else nil.
func fixedRuler(run *scene.Run) *Ruler {
	if run.Axis == nil {
		return nil
	}
	r := &Ruler{}
	for _, k := range run.Axis {
		r.Times, r.Units = append(r.Times, k.At), append(r.Units, k.Share*usualWidth/columnsPerUnit)
	}
	return r
}

// mostNudged limits the distance, in columns, that a beat can ask for on a fixed axis.
const mostNudged = 2

// fixedAxis puts each beat where a ruler has its time. It only nudges those that would hide each other.
func (s Scale) fixedAxis(r *Ruler, width float64) *Axis {
	beats := s.beats()
	for _, at := range r.Times {
		if !slices.ContainsFunc(beats, func(b beat) bool { return b.at == at }) {
			step := sort.Search(len(s.run.Steps), func(i int) bool { return s.run.Steps[i].At >= at })
			beats = append(beats, beat{step: step, at: at})
		}
	}
	slices.SortStableFunc(beats, func(a, b beat) int { return cmp.Compare(a.at, b.at) })

	width -= Tail
	least, total := make([]float64, len(beats)), 0.0 // before each beat
	for i := 1; i < len(beats); i++ {
		if !beats[i].slight() {
			least[i] = min(beats[i].briefBefore, mostNudged)
			total += least[i]
		}
	}
	knots, taken := make([]knot, len(beats)), 0.0 // the position of the last beat that needs room
	for i := 1; i < len(beats); i++ {
		least[i] *= min(width/max(total, 1), 1)
		onRuler := r.At(beats[i].at) / r.Length() * width
		knots[i] = knot{beats[i].step, beats[i].at, max(onRuler, knots[i-1].x, taken+least[i])}
		if least[i] > 0 {
			taken = knots[i].x
		}
	}
	for i, limit := len(knots)-1, width; i > 0; i-- { // bring back those that were pushed over the edge
		knots[i].x = min(knots[i].x, limit)
		limit -= least[i]
	}
	return &Axis{s.run, knots}
}
