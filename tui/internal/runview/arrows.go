package runview

import (
	"github.com/lockstep-sim/lockstep/internal/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// arrow is a message between two lanes. It covers the columns from begin to end inclusive,
// in either direction.
type arrow struct {
	from, to   int // lanes
	begin, end int
	step       int
	labels     []string // the longest first
	flying     bool
	lost       bool
}

// newArrow returns the arrow of the message that leaves in a step.
func (v *laneView) newArrow(step, from, to int, labels []string) arrow {
	leg := v.line.Leg(step)
	arrived := leg.Arrives > 0 && !v.line.InFlight(step, v.step)
	w := arrow{
		from: from, to: to, step: step, labels: labels,
		flying: !arrived, lost: arrived && leg.Lost,
	}
	if from < to {
		w.begin, w.end = v.edge(from, step), v.set.lanes[to].x-1
	} else {
		w.begin, w.end = v.set.lanes[from].x-1, v.edge(to, step)
	}
	return w
}

// drawArrow draws a message: dashed while in flight, and ending in a cross if lost.
func (v *laneView) drawArrow(a cells.Area, w arrow) {
	line, head := v.Sign.Line, v.Sign.Right
	if w.from > w.to {
		head = v.Sign.Left
	}
	if w.flying {
		line, head = v.Sign.Dash, v.Sign.OpenRight
		if w.from > w.to {
			head = v.Sign.OpenLeft
		}
	}
	look := looks.Plain
	if w.lost {
		head, look = v.Sign.Lost, looks.Bad
	}
	low, high := min(w.begin, w.end), max(w.begin, w.end)
	for x := low; x <= high; x++ {
		v.drawWay(a, w, x, line, look)
	}
	a.Put(w.begin, 0, v.Sign.End, look)
	a.Put(w.end, 0, head, look)
	v.drawLabel(a, w, low+1, high-1)
}

// drawWay draws one cell of an arrow's shaft. Crossed lanes stay visible.
func (v *laneView) drawWay(a cells.Area, w arrow, x int, line string, look cells.Look) {
	for i := min(w.from, w.to) + 1; i < max(w.from, w.to); i++ {
		l := &v.set.lanes[i]
		switch {
		case x == l.x && v.opaque(w.step, l):
			return
		case x == l.x && v.live(w.step, l):
			line = v.Sign.Cross
		case x > l.x && x < v.edge(i, w.step):
			return
		}
	}
	a.Put(x, 0, line, look)
}

// opaque reports whether a lane shows something at a step that an arrow must not
// cover.
func (v *laneView) opaque(step int, l *lane) bool {
	s := v.line.State(step, l.actors[0])
	return s.Claim != timeline.ClaimNone || s.Holding != nil || l.isGroup()
}

func (v *laneView) live(step int, l *lane) bool { return v.line.State(step, l.actors[0]).Alive() }

// drawLabel writes an arrow's label within the columns low to high. It prefers the gap
// between two lanes, crosses lanes only if that hides no belief, and otherwise truncates.
func (v *laneView) drawLabel(a cells.Area, w arrow, low, high int) {
	from, to := v.widest(w, low, high)
	transparent := v.transparent(w)
	for _, s := range w.labels {
		switch n := cells.Width(s) + 2; {
		case n <= to-from+1:
			v.centre(a, from, to, " "+s+" ", w.step)
			return
		case transparent && n <= high-low+1:
			v.centre(a, low, high, " "+s+" ", w.step)
			return
		}
	}
	if transparent {
		from, to = low, high
	}
	v.centre(a, from, to, v.Choose(to-from+1, w.labels...), w.step)
}

// centre writes text midway between two columns.
func (v *laneView) centre(a cells.Area, from, to int, text string, step int) {
	x := from + (to-from+1-cells.Width(text))/2
	a.Put(x, 0, text, v.labelLook(step))
}

// widest returns the longest part of the shaft that crosses no lane.
func (v *laneView) widest(w arrow, low, high int) (from, to int) {
	from, to = low, low-1
	begin := low
	for i := min(w.from, w.to) + 1; i <= max(w.from, w.to); i++ {
		end := high
		if i < max(w.from, w.to) {
			end = v.set.lanes[i].x - 1
		}
		if end-begin > to-from {
			from, to = begin, end
		}
		begin = v.edge(i, w.step)
		if v.hasText(w.step, &v.set.lanes[i]) != "" {
			begin++ // leave a space after the owner's name
		}
	}
	return from, to
}

// transparent reports whether a label may cover all lanes that the arrow crosses.
func (v *laneView) transparent(w arrow) bool {
	for i := min(w.from, w.to) + 1; i < max(w.from, w.to); i++ {
		if v.opaque(w.step, &v.set.lanes[i]) {
			return false
		}
	}
	return true
}

// ends returns the lanes of a message's sender and receiver. ok is false unless they are
// two different lanes.
func (v *laneView) ends(e *trace.Event) (from, to int, ok bool) {
	a, known := v.line.Actor(e.Actor)
	b, peer := v.line.Actor(e.Peer)
	if !known || !peer || v.set.of[a] == v.set.of[b] {
		return 0, 0, false
	}
	return v.set.of[a], v.set.of[b], true
}
