package picture

import (
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// drawWaits draws an arrow from each client that is blocked in a database to its blocker.
func (f *figure) drawWaits() {
	const ( // pixels
		indent   = 44 // from the start of the labels to the middle between the arrows
		spread   = 20 // arrows down run this far right of the middle, and arrows up left of it
		bulge    = 18
		startGap = 10 // from the waiter's lane
		endGap   = 11 // from the blocker's lane
		headSize = 8
		reserved = 80 // the width that other labels avoid
	)
	waits := slices.DeleteFunc(f.signsOf(layout.PartWait), func(s layout.Sign) bool { return s.End <= f.step })
	x := f.nowX + 2*em
	for _, wait := range waits {
		if wait.To == scene.None || wait.To == wait.Lane {
			continue
		}
		colour, y := tones[wait.Tone], f.ys[wait.Lane]
		down := math.Copysign(1, f.ys[wait.To]-y)
		from := corner{x + indent + spread*down, y + startGap*down}
		bend := corner{from.x, f.ys[wait.To]}
		end := corner{f.nowX + nowReach, f.ys[wait.To]}
		if slices.ContainsFunc(waits, func(w layout.Sign) bool { return w.Lane == wait.To }) { // end at its label
			bend = corner{from.x + bulge*down, (y + end.y) / 2}
			end = corner{from.x, end.y - endGap*down}
		}
		pen := stroke(colour, thickLine)
		f.marks.path(format("M%v %vQ%v %v %v %v", from.x, from.y, bend.x, bend.y, end.x, end.y), none, pen)
		f.marks.path(arrowHead(bend.x, bend.y, end.x, end.y, headSize), colour, pen)
		f.avoid(box{x, min(y, end.y), x + reserved, max(y, end.y)})
	}
}

// drawCrowd draws an area for the clients that wait, and a wedge for each mass wake-up.
func (f *figure) drawCrowd() {
	lane := f.CrowdLane()
	if lane == scene.None {
		return
	}
	height := f.heights[lane] * layout.Measures.HeapShare
	floor := f.ys[lane] + height/2
	level := func(count int) float64 { return floor - height*float64(count)/float64(f.layout.Peak) }
	outline, heaps := format("M%v %v", f.xs[0], floor), f.signsOf(layout.PartHeap)
	for i, s := range heaps {
		outline += format("H%vV%v", f.stepX(s.Step), level(s.Count))
		if i+1 == len(heaps) || heaps[i+1].Step > s.End {
			outline += format("H%vV%v", f.stepX(min(s.End, f.step)), floor)
		}
	}
	f.bars.path(outline+"z", rule, stroke(quiet, hairline))
	for _, s := range stretches(f, f.layout.Wedges) {
		if s.Value > 0 && (s.open || s.x2 > s.x1) {
			f.messages.path(format("M%v %vL%v %vV%vz", s.x1-f.unit, f.ys[f.Home], s.x1, floor, level(s.Value)), ink, "")
		}
	}
}
