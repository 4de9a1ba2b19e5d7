package picture

import (
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// drawWaits draws an arrow from each client that is blocked in a database to its blocker.
func (f *figure) drawWaits() {
	waits, x := f.Waits.At(f.step), f.nowX+2*em
	for _, wait := range waits {
		if wait.For == scene.None || wait.For == wait.Lane {
			continue
		}
		colour, y := belief, f.ys[wait.Lane]
		if wait.Circle {
			colour = wrong
		}
		down := math.Copysign(1, f.ys[wait.For]-y)
		from := x + 44 + 20*down
		bendX, bendY, endX, endY := from, f.ys[wait.For], f.nowX+14, f.ys[wait.For]
		if slices.ContainsFunc(waits, func(w scene.Wait) bool { return w.Lane == wait.For }) { // end at its label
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
	b := box{f.xs[0], f.ys[lane] - f.heights[lane]*0.38, f.nowX, f.ys[lane] + f.heights[lane]*0.38}
	level := func(count int) float64 { return b.y2 - (b.y2-b.y1)*float64(count)/float64(max(f.Crowd.Peak, 1)) }
	outline := format("M%v %v", b.x1, b.y2)
	for _, s := range stretches(f, f.Crowd.Waiting) {
		outline += format("H%vV%v", s.x1, level(s.Value))
	}
	f.bars.path(outline+format("H%vV%vz", b.x2, b.y2), rule, stroke(quiet, 1)+dashes("2 2"))
	for _, s := range stretches(f, f.layout.Wedges) {
		if s.Value > 0 && (s.open || s.x2 > s.x1) {
			f.messages.path(format("M%v %vL%v %vV%vz", s.x1-f.unit, f.ys[f.Home], s.x1, b.y2, level(s.Value)), ink, "")
		}
	}
}
