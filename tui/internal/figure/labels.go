package figure

import (
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// drawLabels labels the incidents in order of importance, and then the lines. A label is whole
// or absent.
func (p *painter) drawLabels(incidents []scene.Incident) {
	major, minor := layout.Incidents(p.run, incidents, p.step)
	for _, in := range major {
		p.drawLabel(in)
	}
	p.nameLines()
	for _, in := range minor {
		p.drawLabel(in)
	}
}

// spot is a row, and the columns in which a label of a given width may start, best first.
type spot struct {
	y      int
	starts func(width int) []int
}

func (p *painter) drawLabel(in scene.Incident) {
	forms, look := slicex.Map(in.Labels, p.text), looks.Tone(in.Tone)
	if in.Kind == scene.IncidentDecisive {
		look |= cells.Bold
	}
	for _, form := range forms {
		if in.Kind == scene.IncidentGrant && p.putOnBar(stretch{in.Lane, p.x(in.Step), p.lasts(in)}, []string{form}, looks.Title) {
			return
		}
		if in.Kind == scene.IncidentExpiry && p.pointAt(p.x(in.Step), p.rows.y[in.Lane], form, look) {
			return
		}
		for _, s := range p.spots(in) {
			for _, x := range s.starts(cells.Width(form)) {
				if p.fits(x, s.y, cells.Width(form)) {
					p.putLabel(x, s.y, form, look)
					return
				}
			}
		}
	}
}

// pointAt writes a label with an arrow left of a column, and reports whether it had room.
func (p *painter) pointAt(x, y int, text string, look cells.Look) bool {
	text += " " + p.signs.right
	width := cells.Width(text)
	if !p.fits(x-width, y, width) {
		return false
	}
	p.putLabel(x-width, y, text, look)
	return true
}

// spots returns the positions for an incident's label: above a client's row, and in a server's.
func (p *painter) spots(in scene.Incident) []spot {
	x := p.x(in.Step)
	above := spot{p.rows.label[in.Lane], func(width int) (starts []int) {
		if in.Kind == scene.IncidentPause {
			starts = []int{x + 3, x + 2}
		}
		starts = append(starts, x-(width-1)/2)
		if in.Kind == scene.IncidentOverdue || in.Kind == scene.IncidentGrant || in.Kind == scene.IncidentRenewal {
			starts = []int{x, x + 1, x + 2}
		}
		for by := range width {
			starts = append(starts, x-by)
		}
		return append(starts, x+1, x+2, x-width, x-width-1)
	}}
	within := spot{p.rows.y[in.Lane], func(width int) []int {
		return []int{x + 2, x - width - 1, x + 3, x + 4}
	}}
	switch {
	case in.Kind == scene.IncidentExpiry: // right of it, the label would seem to be about the next owner
		return nil
	case in.Kind == scene.IncidentRefusal:
		return []spot{within}
	case p.run.Lanes[in.Lane].Role != trace.RoleClient:
		return []spot{within, above}
	}
	return []spot{above, within}
}

// fits reports whether a label has room, two cells away from other labels and one from signs.
func (p *painter) fits(x, y, width int) bool {
	for at := x - 2; at < x+width+2; at++ {
		if u := p.use(at, y); u == label || u != blank && at >= x && at < x+width {
			return false
		}
	}
	return (x == p.left || p.use(x-1, y) < upright) && (x+width == p.now || p.use(x+width, y) != sign)
}

// putLabel writes a label, and clears the dots or the thin line next to it.
func (p *painter) putLabel(x, y int, text string, look cells.Look) {
	for _, beside := range []int{x - 1, x + cells.Width(text)} {
		if p.use(beside, y) == blank {
			p.put(beside, y, " ", looks.Plain, blank)
		}
	}
	p.put(x, y, text, look, label)
}
