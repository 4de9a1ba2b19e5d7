package figure

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// note is a label that looks for a place. It is shown whole or not at all.
type note struct {
	since int
	forms []i18n.Text // longest first
	look  cells.Look
	spots []spot // best first
}

// spot is a row, and the columns in which a label of a given width may start, best first.
type spot struct {
	y      int
	starts func(width int) []int
}

// span returns the numbers from one to another.
func span(from, to int) (all []int) {
	for x := from; x <= to; x++ {
		all = append(all, x)
	}
	return all
}

// along returns the spot that begins between two columns.
func along(y, from, to int) spot {
	const furthest = 80 // columns
	return spot{y, func(int) []int { return span(from, min(to, from+furthest)) }}
}

// beside returns the spot right or left of a cell.
func beside(x, y int) spot {
	return spot{y, func(width int) []int { return []int{x + 2, x + 3, x - width - 1, x + 4, x - width - 2} }}
}

// over returns the spot that is centred on a column as far as possible.
func over(x, y int) spot {
	return spot{y, func(width int) []int {
		starts := span(x-width-1, x+2)
		off := func(start int) int { return max(start+(width-1)/2-x, x-start-(width-1)/2) }
		slices.SortStableFunc(starts, func(a, b int) int { return off(a) - off(b) })
		return starts
	}}
}

// spotsAround returns the spots for a label of a lane's sign: above a client's row, and in a server's.
func (p *placer) spotsAround(lane, x int) []spot {
	above, within := over(x, p.rows.above(lane)), beside(x, p.rows.y[lane])
	if p.run.Lanes[lane].Role != trace.RoleClient {
		return []spot{within, above, over(x, p.rows.under(lane))}
	}
	if p.rows.gaps[lane] > 1 {
		return []spot{above, within, over(x, above.y-1)}
	}
	return []spot{above, within}
}

// spotsAlong returns the spots beside an arrow, in the rows between the lanes.
func (p *placer) spotsAlong(x, from, to int) (spots []spot) {
	for y := min(from, to); y <= max(from, to); y++ {
		if !slices.Contains(p.rows.y, y) {
			spots = append(spots, beside(x, y))
		}
	}
	return spots
}

// placeLabels places the labels in order of importance.
func (p *placer) placeLabels(incidents []scene.Incident, causes, watches []note) {
	minor := slices.IndexFunc(incidents, func(in scene.Incident) bool { return in.Kind > scene.IncidentOverdue })
	if minor < 0 {
		minor = len(incidents)
	}
	p.labelWrongCrowd()
	p.placeNotes(causes)
	for _, cell := range p.levels { // on a path, any other label would seem to name the message
		p.uses[cell] = max(p.uses[cell], filled)
	}
	for _, in := range incidents[:minor] {
		p.labelIncident(in)
	}
	p.placeNotes(slices.Concat(p.crowdLabels(), p.leaseLabels(), p.statementLabels(), watches))
	for _, in := range incidents[minor:] {
		p.labelIncident(in)
	}
	p.nameLines()
}

// statementLabels returns the names of a transaction's statements, which go under its bar, and
// those of its locking, which go above.
func (p *placer) statementLabels() (notes []note) {
	for i, lane := range p.run.Lanes {
		for _, tag := range lane.Tags {
			x := p.x(tag.Step)
			above, under := []spot{over(x, p.rows.above(i))}, []spot{over(x, p.rows.under(i))}
			if p.rows.gaps[i] > 2 || i == 0 {
				above = append(above, over(x, p.rows.above(i)-1))
			}
			if p.rows.gaps[p.rows.next(i)] > 2 {
				under = append(under, over(x, p.rows.under(i)+1))
			}
			switch forms := []i18n.Text{tag.Text}; {
			case !p.inView(tag.Step):
			case tag.Kind == scene.TagStatement:
				notes = append(notes, note{tag.Step, forms, looks.Plain, append(under, above...)})
				if y := p.rows.y[i]; p.use(x, y) <= bar {
					p.since = tag.Step
					p.mark(x, y, p.signs.request, p.onBar(x, y, looks.Plain), sign)
				}
			case tag.Kind == scene.TagLock:
				notes = append(notes, note{tag.Step, forms, looks.Store, append(above, under...)})
			}
		}
	}
	return notes
}

func (p *placer) labelIncident(in scene.Incident) {
	n := note{in.Step, in.Labels, looks.Tone(in.Tone), nil}
	x, y := p.x(in.Step), p.rows.y[in.Lane]
	switch n.spots = p.spotsAround(in.Lane, x); in.Kind {
	case scene.IncidentDecisive, scene.IncidentWrite, scene.IncidentRequest:
		if in.Kind == scene.IncidentDecisive {
			n.look |= cells.Bold
		}
		if in.To != scene.None && p.rows.y[in.To] != hidden {
			arrow := p.spotsAlong(x, y, p.rows.y[in.To])
			if slices.Reverse(arrow); p.comesByPath(in) { // far from its sender, the label must name it
				sender := p.run.Lanes[in.Lane].Name
				n.spots, n.forms = nil, slicex.Map(n.forms, func(t i18n.Text) i18n.Text { return i18n.Sprintf("%s: %s", "%s：%s", sender, t) })
			}
			n.spots = append(n.spots, arrow...)
		}
	case scene.IncidentBlocked:
		spots := []spot{along(y, x+2, x+4)}
		if in.To != scene.None {
			for _, s := range p.spotsAlong(x, y, p.rows.y[in.To]) {
				spots = append(spots, along(s.y, x+2, x+6))
			}
		}
		n.spots = append(spots, n.spots...)
	case scene.IncidentPause:
		n.spots = append([]spot{along(p.rows.above(in.Lane), x+3, p.lasts(in)-8)}, n.spots...)
		defer p.closeBracket(in)
	case scene.IncidentMistake, scene.IncidentOverdue:
		n.spots = p.spotsOver(in)
	case scene.IncidentGrant:
		n.spots = p.spotsOver(in)
		if p.since = in.Step; p.rows.gaps[in.Lane] == 0 && p.putOnBar(stretch{in.Lane, x, p.lasts(in)}, slicex.Map(in.Labels, p.text), looks.Title, true) {
			return
		}
	case scene.IncidentWake:
		n.spots = []spot{beside(x, y)}
		if text := " " + p.text(in.Labels[0]) + " "; p.use(x+2, y) == bar && p.use(x+cells.Width(text)+1, y) == bar {
			p.since = in.Step
			p.mark(x+1, y, text, n.look, label)
			return
		}
	case scene.IncidentExpiry: // right of it, the label would seem to be about the next owner
		before := func(y int) spot { return spot{y, func(width int) []int { return []int{x - width + 1, x - width - 1} }} }
		n.spots = []spot{before(y), before(p.rows.under(in.Lane)), before(p.rows.above(in.Lane)), along(y, x+1, x+3)}
	case scene.IncidentRefusal:
		n.spots = []spot{along(y, x+2, x+3), over(x, p.rows.above(in.Lane)), beside(x, y)}
	}
	p.placeNotes([]note{n})
}

// closeBracket keeps further labels off a pause's bracket, if they have another row.
func (p *placer) closeBracket(in scene.Incident) {
	y := p.rows.above(in.Lane)
	for x, to := p.x(in.Step), p.lasts(in); x < to && p.rows.gaps[in.Lane] > 1; x++ {
		p.uses[y*p.edge+x] = max(p.use(x, y), filled)
	}
}

// spotsOver returns the spots above the stretch that an incident begins. A label starts before it
// only at the edge of the view.
func (p *placer) spotsOver(in scene.Incident) (spots []spot) {
	from, to := p.x(in.Step), p.lasts(in)
	starts := func(width int) []int {
		if to == p.edge && from+width >= to {
			return []int{to - width, to - width - 1, to - width - 2}
		}
		return span(from, max(to-width/2, from+2))
	}
	for up := range min(p.rows.gaps[in.Lane], 2) {
		spots = append(spots, spot{p.rows.above(in.Lane) - up, starts})
	}
	if p.rows.gaps[p.rows.next(in.Lane)] > 1 {
		spots = append(spots, spot{p.rows.under(in.Lane), starts})
	}
	return spots
}

func (p *placer) placeNotes(notes []note) {
	for _, n := range notes {
		p.since = n.since
		for _, form := range n.forms {
			if p.placeLabel(p.text(form), n.look, n.spots) {
				break
			}
		}
	}
}

// placeLabel writes a label at the first spot with room, and reports whether there was one. It
// clears the dots or the thin line next to it.
func (p *placer) placeLabel(text string, look cells.Look, spots []spot) bool {
	width := cells.Width(text)
	for _, s := range spots {
		for _, x := range s.starts(width) {
			if !p.fits(x, s.y, width) {
				continue
			}
			for _, beside := range []int{x - 1, x + width} {
				if p.use(beside, s.y) == blank {
					p.mark(beside, s.y, " ", looks.Plain, blank)
				}
			}
			p.mark(x, s.y, text, look, label)
			return true
		}
	}
	return false
}

// fits reports whether a label has room, two cells away from other labels.
func (p *painter) fits(x, y, width int) bool {
	for at := x - 2; at < x+width+2; at++ {
		if u := p.use(at, y); u == label || u != blank && at >= x && at < x+width {
			return false
		}
	}
	return x == p.left || p.use(x-1, y) < upright
}
