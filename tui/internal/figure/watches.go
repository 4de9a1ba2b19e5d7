package figure

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// watchLead is the distance from the start of a watch to its arrow, in columns.
const watchLead = 4

// comb is the watches on one lane that share an arrow.
type comb struct {
	x        int
	watchers []int       // their rows
	note     int         // the index of its label
	arms     map[int]int // by y
}

// placeWatches places an arrow from each watcher to what it watches, and returns their labels. Those
// that begin together and watch the same lane make a comb, and a queue makes a staircase.
func (p *placer) placeWatches() (notes []note) {
	combs, own := map[int]*comb{}, map[int]int{} // the latest, by the watched lane; its x, by the watcher's
	drawn := map[[2]int]bool{}                   // a watch that is set again needs no second arrow
	for _, w := range p.run.Watches {
		if !p.inView(w.Step) || p.rows.y[w.On] == hidden || drawn[[2]int{w.Lane, w.On}] {
			continue
		}
		c, end := combs[w.On], p.edge
		if w.End <= p.step {
			end = min(p.x(w.End), end)
		}
		if c == nil || c.x <= p.x(w.Step) || c.x >= end {
			c = &comb{x: min(max(p.x(w.Step)+watchLead, own[w.On]+2), end-1), arms: map[int]int{}}
			for y := p.rows.y[w.On]; c.x+1 < end && max(p.use(c.x-1, y), p.use(c.x, y)) > bar; {
				c.x++
			}
		}
		if c.x <= p.x(w.Step) || p.use(c.x, p.rows.y[w.Lane]) > bar && c.watchers == nil {
			continue
		}
		combs[w.On], own[w.Lane], drawn[[2]int{w.Lane, w.On}] = c, c.x, true
		p.placeTooth(c, w)
		label := i18n.Sprintf("each watches %s", "都监听 %s", p.names[w.On])
		if len(c.watchers) == 1 {
			c.note, notes, label = len(notes), append(notes, note{}), i18n.Sprintf("watches %s", "监听 %s", p.names[w.On])
		}
		notes[c.note] = note{w.Step, []i18n.Text{label}, looks.Belief, []spot{along(c.watchers[len(c.watchers)/2], c.x+2, c.x+12)}}
	}
	return notes
}

// placeTooth adds a watch to a comb.
func (p *placer) placeTooth(c *comb, w scene.Watch) {
	p.since = w.Step
	from, to := p.rows.y[w.Lane], p.rows.y[w.On]
	for x := p.x(w.Step) + 1; x < c.x; x++ {
		if p.use(x, from) == blank {
			p.mark(x, from, p.signs.waits, looks.Dim, blank)
		}
	}
	if c.watchers = append(c.watchers, from); p.use(c.x-1, to) != upright {
		p.mark(c.x-1, to, p.signs.watch, p.onBar(c.x-1, to, looks.Belief|cells.Bold), sign)
	}
	c.arms[from] |= armLeft
	c.arms[to] |= armLeft
	for y := min(from, to); y < max(from, to); y++ {
		c.arms[y] |= armDown
		c.arms[y+1] |= armUp
	}
	for y := min(from, to); y <= max(from, to); y++ {
		if u := p.use(c.x, y); u != upright && (u != bar || y == to || y == from) {
			p.mark(c.x, y, p.signs.curve[c.arms[y]], p.onBar(c.x, y, looks.Belief), sign)
		}
	}
}
