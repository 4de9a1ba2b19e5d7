package picture

import (
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// drawWaits draws an arrow from each client that is blocked in a database to its blocker.
func (f *figure) drawWaits() {
	waits := slices.DeleteFunc(f.signsOf(layout.PartWait), func(s layout.Sign) bool { return s.End <= f.step })
	x := f.nowX + 2*em
	for _, wait := range waits {
		if wait.To == scene.None || wait.To == wait.Lane {
			continue
		}
		colour, y := tones[wait.Tone], f.ys[wait.Lane]
		down := math.Copysign(1, f.ys[wait.To]-y)
		from := x + 44 + 20*down
		bendX, bendY, endX, endY := from, f.ys[wait.To], f.nowX+14, f.ys[wait.To]
		if slices.ContainsFunc(waits, func(w layout.Sign) bool { return w.Lane == wait.To }) { // end at its label
			bendX, bendY, endX, endY = from+18*down, (y+endY)/2, from, endY-11*down
		}
		f.marks.path(format("M%v %vQ%v %v %v %v", from, y+10*down, bendX, bendY, endX, endY), none, stroke(colour, 2))
		f.marks.path(arrowHead(bendX, bendY, endX, endY, 8), colour, stroke(colour, 2))
		f.avoid(box{x, min(y, endY), x + 80, max(y, endY)})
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
	f.bars.path(outline+"z", rule, stroke(quiet, 1))
	for _, s := range stretches(f, f.layout.Wedges) {
		if s.Value > 0 && (s.open || s.x2 > s.x1) {
			f.messages.path(format("M%v %vL%v %vV%vz", s.x1-f.unit, f.ys[f.Home], s.x1, floor, level(s.Value)), ink, "")
		}
	}
}
