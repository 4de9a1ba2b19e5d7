package runview

import (
	"strings"

	"github.com/lockstep-sim/lockstep/internal/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// gutter is the margin left of the lanes, with the cursor, the time and a flag.
type gutter struct {
	time, flag, width int
	narrow            bool // times omit the space before their unit
}

func gutterOf(width int) gutter {
	if width < 60 {
		return gutter{time: 7, flag: 8, width: 9, narrow: true}
	}
	return gutter{time: 9, flag: 11, width: 13}
}

// room returns the width available for a time, counting its space.
func (g gutter) room() int {
	if g.narrow {
		return g.time + 1
	}
	return g.time
}

// laneView draws the lanes of a scene.
type laneView struct {
	*scene
	gutter gutter
	set    laneSet
}

func (s *scene) laneView(width int) *laneView {
	g := gutterOf(width)
	return &laneView{scene: s, gutter: g, set: layLanes(s.line.Header.Actors, width-g.width, s.FirstLane)}
}

// drawRows draws the steps around the cursor.
func (v *laneView) drawRows(a cells.Area) {
	first := v.Run.firstRow(v.step, a.Height())
	for y := range a.Height() {
		i := first + y
		if i >= len(v.Run.rows) || v.Run.rows[i].step > v.step && v.HideFuture {
			break
		}
		v.drawRow(a.Row(y), v.Run.rows[i], y == 0)
	}
}

func (v *laneView) drawRow(a cells.Area, r row, top bool) {
	v.drawGutter(a.Sub(0, 0, v.gutter.width, 1), r, top)
	lanes := a.Sub(v.gutter.width, 0, a.Width()-v.gutter.width, 1)
	switch r.kind {
	case rowGap:
		v.drawBars(lanes, r.step-1)
	case rowEvent:
		v.drawBars(lanes, r.step)
		v.drawEvent(lanes, r.step)
	case rowParted:
		v.drawBanner(lanes, r.step, v.Sign.Parted+" "+v.partedText(r), looks.Doubtful)
	case rowBroken:
		v.drawBanner(lanes, r.step, v.Choose(v.bannerRoom(lanes.Width()), v.broken(v.line.Trace.Event(r.step).Violations[r.item])...), looks.Bad)
	}
	switch {
	case r.step > v.step:
		a.Restyle(func(cells.Look) cells.Look { return looks.Dim })
	case r.step == v.step && r.kind == rowEvent:
		a.Restyle(func(l cells.Look) cells.Look { return l | cells.Bold })
	}
}

// drawGutter draws a row's margin. It omits a time that repeats the row above.
func (v *laneView) drawGutter(a cells.Area, r row, top bool) {
	look := looks.Plain
	here := r.kind == rowEvent && r.step == v.step
	if here {
		look = cells.Reverse
		a.Fill(0, 0, v.gutter.time+1, " ", look)
		a.Put(0, 0, v.Sign.Cursor, look)
	}
	text := ""
	switch {
	case r.kind == rowGap:
		text, look = v.Sign.Gap+" "+columnText(v.line.GapBefore(r.step), v.gutter.room()-2), looks.Dim
	case r.kind == rowEvent && (here || top || r.step == 0 || v.line.GapBefore(r.step) > 0):
		text = columnText(v.line.At(r.step), v.gutter.room())
	}
	if v.gutter.narrow {
		text = strings.ReplaceAll(text, " ", "")
	}
	text = v.Fit(text, v.gutter.time)
	a.Put(1+v.gutter.time-cells.Width(text), 0, text, look)
	if r.kind == rowEvent {
		v.drawFlag(a, r.step)
	}
}

// drawFlag shows the most important thing about a step.
func (v *laneView) drawFlag(a cells.Area, step int) {
	switch {
	case step == 0:
	case len(v.line.Trace.Event(step).Violations) > 0:
		a.Put(v.gutter.flag, 0, v.Sign.Broken, looks.Bad)
	case v.line.PartedAt(step) == step:
		a.Put(v.gutter.flag, 0, v.Sign.Parted, looks.Doubtful)
	case v.Hits.Has(step):
		a.Put(v.gutter.flag, 0, v.Sign.Hit, looks.Accent|cells.Bold)
	case v.line.Marked(step):
		a.Put(v.gutter.flag, 0, v.Sign.Mark, looks.Mark)
	}
}

// drawBars draws the state of every lane after a step.
func (v *laneView) drawBars(a cells.Area, step int) {
	for i := range v.set.lanes {
		l := &v.set.lanes[i]
		glyph, look := v.barOf(step, l)
		a.Put(l.x, 0, glyph, look)
		if !l.isGroup() && v.line.State(step, l.actors[0]).Process == trace.StatePaused {
			a.Put(l.x+1, 0, v.Sign.PausedMark, looks.Doubtful)
		}
		a.Put(l.x+1, 0, v.hasText(step, l), looks.Store|cells.Bold)
	}
}

// stateOf returns a lane's state after a step. A shared lane shows its strongest claim and
// prefers living actors.
func (v *laneView) stateOf(step int, l *lane) timeline.State {
	best := v.line.State(step, l.actors[0])
	for _, a := range l.actors[1:] {
		if s := v.line.State(step, a); s.Claim > best.Claim || s.Claim == best.Claim && !best.Alive() {
			best = s
		}
	}
	return best
}

// barOf returns a lane's sign after a step.
func (v *laneView) barOf(step int, l *lane) (string, cells.Look) {
	best := v.stateOf(step, l)
	switch {
	case best.Claim == timeline.ClaimHolds:
		return v.Sign.Holds, looks.Good
	case best.Claim == timeline.ClaimDenied:
		return v.Sign.Doubts, looks.Doubtful
	case best.Claim == timeline.ClaimWorks:
		return v.Sign.Works, looks.Doubtful
	case !best.Alive():
		return v.Sign.Ended, looks.Plain
	case best.Process == trace.StatePaused:
		return v.Sign.Paused, looks.Dim
	case v.line.Header.Actors[l.actors[0]].Role == trace.RoleStore:
		if best.Holding != nil {
			return v.Sign.Store, looks.Store
		}
		return v.Sign.Lane, looks.Store
	default:
		return v.Sign.Lane, looks.Dim
	}
}

// hasText returns the owners shown beside a store's lane.
func (v *laneView) hasText(step int, l *lane) string {
	if l.isGroup() {
		return ""
	}
	return holdingText(v.line.State(step, l.actors[0]).Holding)
}

// edge returns the first free column right of a lane.
func (v *laneView) edge(lane, step int) int {
	l := &v.set.lanes[lane]
	return l.x + 1 + cells.Width(v.hasText(step, l))
}

// broken returns a violation's long form, with the invariant's name, and its short form,
// with only the reason.
func (s *scene) broken(b trace.Violation) []string {
	reason := s.phrase(b.Fact, b.Reason)
	return prefixed(s.Sign.Broken+" ", []string{s.trf(txt.BrokenHere, s.invariant(b.Invariant), reason), reason})
}

// bannerRoom returns the width available for a banner.
func (v *laneView) bannerRoom(width int) int { return width - v.set.lanes[0].x - bannerIndent }

// bannerIndent is a banner's distance from the first lane.
const bannerIndent = 3

// drawBanner writes a text that belongs to no single actor across the lanes.
func (v *laneView) drawBanner(a cells.Area, step int, text string, look cells.Look) {
	v.drawBars(a, step)
	if len(v.set.lanes) > 0 {
		x := v.set.lanes[0].x + bannerIndent
		x = a.Put(x, 0, v.Fit(text, a.Width()-x), look)
		a.Put(x, 0, " ", looks.Plain) // separates it from the next bar
	}
}
