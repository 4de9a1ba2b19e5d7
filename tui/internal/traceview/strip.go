package traceview

import (
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// strip draws one row across the lanes.
type strip struct {
	*stepView
	area  cells.Area
	row   row
	signs []laneSign // by lane
}

func (s *stepView) newStrip(a cells.Area, r row) *strip {
	signs := make([]laneSign, len(s.plan.lanes))
	for i := range signs {
		signs[i] = s.laneSignAt(&s.plan.lanes[i], r.step)
	}
	return &strip{stepView: s, area: a, row: r, signs: signs}
}

func (p *strip) draw() {
	for i, l := range p.plan.lanes {
		p.area.Put(l.x, 0, p.signs[i].Text, p.signs[i].Look)
	}
	if p.row.space {
		return
	}
	e := p.timeline.Trace.Event(p.row.step)
	m, isMessage := p.message(p.row)
	switch from, to, own := p.lane(m.from), p.lane(m.to), p.lane(e.Actor); {
	case isMessage && from >= 0 && to >= 0 && from != to:
		p.drawArrow(m, from, to)
	case isMessage || own < 0:
		p.drawAcross(p.brief(p.row))
	default:
		p.drawNote(e, own)
	}
}

// lane returns the named actor's lane, or -1.
func (p *strip) lane(name string) int {
	if actor, known := p.timeline.Actor(name); known {
		return p.plan.of[actor]
	}
	return -1
}

// edge returns the first column right of a lane's sign.
func (p *strip) edge(lane int) int { return p.plan.lanes[lane].x + cells.Width(p.signs[lane].Text) }

// reach returns the room right of a lane for a text that may cover plain signs.
func (p *strip) reach(lane int) int {
	last := lane
	for last+1 < len(p.signs) && !p.signs[last+1].solid {
		last++
	}
	return p.plan.end(last) - p.edge(lane) - 1
}

// storeLook returns the look of what a server says or does. Only the current row has it in
// colour, because faint coloured text is hard to read.
func (p *strip) storeLook() cells.Look {
	if p.row.step == p.Step {
		return looks.Store
	}
	return looks.Plain
}

// put writes the longest form that fits right of a lane.
func (p *strip) put(lane, room int, forms []string, look cells.Look) {
	if text := p.choose(room, forms); text != "" {
		p.area.Put(p.edge(lane)+1, 0, text+" ", look|p.rowLook(p.row))
	}
}

// drawNote writes what an actor does beside its lane: on the right, unless there is room
// only on the left.
func (p *strip) drawNote(e *trace.Event, lane int) {
	l, forms, look := &p.plan.lanes[lane], p.notes(p.row), looks.Plain
	if e.State == trace.StateCrashed && l.crowd == nil {
		p.area.Put(l.x, 0, p.Sign.Crashed, looks.Bad)
	}
	if l.crowd != nil || l.voter {
		forms, lane = p.brief(p.row), p.plan.lastPacked(lane)
	}
	if l.role != trace.RoleClient {
		look = p.storeLook()
	}
	room := p.reach(lane)
	if own := p.plan.end(lane) - p.edge(lane) - 1; l.role == trace.RoleClient && len(forms) > 2 && fits(own, forms[:2]) {
		room = own
	}
	if lane > 0 && !fits(room, forms) {
		from := lane - 1
		for from > 0 && !p.signs[from].solid {
			from--
		}
		if left := l.x - p.edge(from) - 2; left > room {
			text := " " + p.choose(left, p.brief(p.row)) // named, since it stands beside other lanes
			p.area.Put(l.x-1-cells.Width(text), 0, text, look|p.rowLook(p.row))
			return
		}
	}
	p.put(lane, room, forms, look)
}

// drawAcross writes a sentence about actors without a lane where there is most room. It
// covers beliefs and owners only if it would be cut otherwise.
func (p *strip) drawAcross(forms []string) {
	if len(p.signs) == 0 {
		p.area.Put(0, 0, p.choose(p.area.Width(), forms), looks.Plain)
		return
	}
	best := 0
	for i := range p.signs {
		if p.reach(i) > p.reach(best) {
			best = i
		}
	}
	room := p.reach(best)
	if !fits(room, forms[:min(2, len(forms))]) {
		best, room = 0, p.plan.width-p.edge(0)-1
	}
	p.put(best, room, forms, looks.Plain)
}
