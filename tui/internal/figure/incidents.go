package figure

import (
	"slices"
	"sort"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// visibleIncidents returns the incidents in view, by kind and then in order of time. Of those
// that would stand side by side in a row, such as the refusals of a client that polls, it keeps
// a few.
func (p *placer) visibleIncidents() (visible []scene.Incident) {
	all := p.run.Incidents
	from := sort.Search(len(all), func(i int) bool { return p.x(all[i].Step) >= p.left })
	type kindInLane struct {
		kind scene.IncidentKind
		lane int
	}
	next := map[kindInLane]int{} // the least x of another
	for _, in := range all[from:] {
		key, x := kindInLane{in.Kind, in.Lane}, p.x(in.Step)
		if !p.inView(in.Step) {
			break
		}
		if x < next[key] || p.run.Lanes[in.Lane].Role == scene.RoleCrowd && in.Kind > scene.IncidentFault {
			continue
		}
		in.Lane = p.laneAt(in.Lane, in.Step)
		next[key], visible = x+max(apart[in.Kind], 1), append(visible, in)
	}
	slices.SortStableFunc(visible, func(a, b scene.Incident) int { return rank(a) - rank(b) })
	return slicex.Filter(visible, func(in scene.Incident) bool {
		hides := func(o scene.Incident) bool { // a read just before a write
			return o.Kind == scene.IncidentWrite && o.Lane == in.Lane && o.Step > in.Step && p.x(o.Step) <= p.x(in.Step)+1
		}
		return in.Kind != scene.IncidentRequest || !slices.ContainsFunc(visible, hides)
	})
}

// rank orders incidents by their kinds, and puts those that show something wrong first.
func rank(in scene.Incident) int {
	if in.Tone == scene.ToneWrong {
		return 2 * int(in.Kind)
	}
	return 2*int(in.Kind) + 1
}

// apart holds the least distances between two signs of a kind, in columns.
var apart = map[scene.IncidentKind]int{scene.IncidentRefusal: 5, scene.IncidentRenewal: 4, scene.IncidentRequest: 2}

// placeIncidents places the signs and arrows, the most important last.
func (p *placer) placeIncidents(incidents []scene.Incident) {
	for _, in := range slices.Backward(incidents) {
		p.since = in.Step
		x, y, look := p.x(in.Step), p.rows.y[in.Lane], looks.Tone(in.Tone)
		place := func(text string, look cells.Look) { p.mark(p.besideLine(x, y), y, text, look, sign) }
		switch in.Kind {
		case scene.IncidentDecisive, scene.IncidentWrite, scene.IncidentRequest:
			p.placeRequest(in)
		case scene.IncidentRenewal:
			if len(p.gauges) > 0 || len(in.Labels) > 0 {
				p.placeRequest(in)
			}
			place(p.signs.request, p.onBar(p.besideLine(x, y), y, look))
		case scene.IncidentBlocked:
			p.placeBlocked(in)
		case scene.IncidentBegin:
			place("[", p.onBar(x, y, looks.Title))
		case scene.IncidentEnd:
			place("]", p.onBar(x, y, looks.Title))
		case scene.IncidentCrash:
			place(p.signs.crash, looks.Bad)
		case scene.IncidentFault, scene.IncidentRepair:
			place(p.signs.fault, look|cells.Bold)
		case scene.IncidentPause:
			p.placePause(in)
		case scene.IncidentPromotion:
			place(p.signs.promotion, look)
		case scene.IncidentRefusal:
			if p.use(x, y) == upright || p.use(x, y) == sign {
				x++
			}
			p.mark(x, y, p.signs.refusal, look, sign)
		case scene.IncidentWake:
			place(p.signs.fault, look|cells.Reverse|cells.Bold)
		}
	}
}

// comesByPath reports whether a request has been slow, so that a path shows it.
func (p *placer) comesByPath(in scene.Incident) bool {
	return slices.ContainsFunc(p.run.Paths, func(path scene.Path) bool { return path.Arrives == in.Step && path.To == in.To })
}

// placeRequest places a dot at the sender and an arrow to the receiver.
func (p *placer) placeRequest(in scene.Incident) {
	if in.To == scene.None || p.rows.y[in.To] == hidden || p.comesByPath(in) {
		return
	}
	y, look := p.rows.y[in.Lane], looks.Tone(in.Tone)
	x := p.besideLine(p.x(in.Step), y)
	p.placeArrow(x, y, in.To, look)
	p.mark(x, y, p.signs.request, p.onBar(x, y, look), sign)
}

// placeBlocked places an arrow from a client that waits for a row to the row's holder.
func (p *placer) placeBlocked(in scene.Incident) {
	if in.To == scene.None || in.To == in.Lane {
		return
	}
	x, y := p.x(in.Step), p.rows.y[in.Lane]
	for head := p.headRow(y, in.To); x+2 < p.edge && p.use(x, head) > bar; {
		x += 2
	}
	p.placeArrow(x, y, in.To, looks.Tone(in.Tone))
}

// lasts returns the column after the last one in which a lane is in the state that an
// incident began.
func (p *placer) lasts(in scene.Incident) int {
	lane, x := &p.run.Lanes[in.Lane], p.x(in.Step)+1
	for ; x < p.now; x++ {
		switch step := p.steps[x]; {
		case in.Kind == scene.IncidentPause && lane.State.At(step) != trace.StatePaused:
			return x
		case in.Kind != scene.IncidentPause && lane.Status.At(step) != lane.Status.At(in.Step):
			return x
		}
	}
	return x
}

// placePause places a bracket above the lane, or a sign in it if there is no row for that.
func (p *placer) placePause(in scene.Incident) {
	from, to, y := p.x(in.Step), p.lasts(in), p.rows.above(in.Lane)
	if y == hidden {
		y = p.rows.y[in.Lane]
		p.mark(p.besideLine(from, y), y, p.signs.fault, looks.Yours|cells.Bold, sign)
		return
	}
	for x := from; x <= to; x++ {
		text, u := p.signs.thin, blank
		switch x {
		case from:
			text, u = p.signs.curve[armRight|armDown], sign
		case to:
			text, u = p.signs.curve[armLeft|armDown], sign
		}
		if p.use(x, y) == blank {
			p.trail(x, y, text, looks.Yours, u)
		}
	}
}
