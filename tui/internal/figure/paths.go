package figure

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// leastBetweenLosses is the least distance of two lost messages between the same lanes, in columns.
const leastBetweenLosses = 4

// placePaths places the slow and the lost messages, and returns their labels.
func (p *placer) placePaths() (notes []note) {
	next := map[[2]int]int{} // the least x of another loss
	for _, path := range p.run.Paths {
		x, way := p.x(path.Step), [2]int{path.From, path.To}
		switch {
		case path.Step > p.step || x >= p.edge:
			return notes
		case p.x(path.Arrives) < p.left || p.rows.y[path.From] == hidden || p.rows.y[path.To] == hidden:
		case path.Copy:
			notes = append(notes, p.placeCopy(path))
		case !path.Lost:
			notes = append(notes, p.placeSlow(path))
		case x >= next[way]:
			next[way] = x + leastBetweenLosses
			notes = append(notes, p.placeLoss(path))
		}
	}
	return notes
}

// pathRow returns the row in which a path runs, and the arm that leads from there to its sender.
func (p *placer) pathRow(path scene.Path) (y, back int) {
	if path.To > path.From {
		return p.rows.end[path.From], armUp
	}
	return p.rows.top[path.From] - 1, armDown
}

// startOf returns the column in which a path leaves. A reply follows the lock's move, and a request precedes it.
func (p *placer) startOf(path scene.Path) int {
	x, y := p.x(path.Step), p.rows.y[path.From]
	if p.run.RoleOf(path.From) == trace.RoleStore && p.use(x, y) == upright {
		return x + 1
	}
	return p.besideLine(x, y)
}

// placeLevel places the start of a path, and its level part up to a column.
func (p *placer) placeLevel(path scene.Path, from, to int) note {
	y, back := p.pathRow(path)
	p.since = path.Step
	p.placeShaft(from, p.rows.y[path.From], y, p.signs.shaft, looks.Yours)
	p.placeBehind(from, y, p.signs.bend[back|armRight], looks.Yours)
	for x := max(from+1, p.left); x < min(to, p.edge); x++ {
		if p.use(x, y) == blank {
			p.trail(x, y, p.signs.thin, looks.Yours, blank)
			p.levels = append(p.levels, y*p.edge+x)
		}
	}
	on := spot{y, func(width int) []int { return span(max(from+3, p.left), min(to, p.edge)-width-2) }}
	return note{path.Step, path.Labels, looks.Yours, append([]spot{on}, p.spotsAround(path.From, from)...)}
}

// placeSlow places one dot, one line and one arrowhead.
func (p *placer) placeSlow(path scene.Path) note {
	from := p.startOf(path)
	to := max(p.x(path.Arrives), from+1)
	if path.Arrives > p.step {
		to = p.edge
	}
	n := p.placeLevel(path, from, to)
	p.mark(from, p.rows.y[path.From], p.signs.request, p.onBar(from, p.rows.y[path.From], looks.Yours|cells.Bold), sign)
	y, back := p.pathRow(path)
	p.since = path.Arrives
	p.placeBehind(to, y, p.signs.bend[armLeft|(armUp|armDown)&^back], looks.Yours)
	p.placeArrow(to, y, path.To, looks.Yours)
	n.spots = append(n.spots, beside(to, y))
	return n
}

// placeLoss places an arrow that ends in a cross. Among several servers, only the cross is drawn,
// in the row of the one that misses the message.
func (p *placer) placeLoss(path scene.Path) note {
	x, from, lane := p.x(path.Step), p.rows.y[path.From], path.To
	y := p.headRow(from, lane)
	if p.run.RoleOf(p.run.Home) == scene.RoleFree && p.run.RoleOf(lane) == trace.RoleStore {
		y, path.Labels = p.rows.y[lane], nil
	} else {
		p.since, x = path.Step, p.startOf(path)
		p.placeShaft(x, from, y, p.signs.shaft, looks.Yours)
		if p.use(x, from) <= bar {
			p.mark(x, from, p.signs.request, p.onBar(x, from, looks.Yours), sign)
		}
	}
	if p.since = path.Arrives; p.use(x, y) < sign {
		p.mark(p.besideLine(x, y), y, p.signs.loss, looks.Yours|cells.Bold, sign)
	}
	return note{path.Arrives, path.Labels, looks.Yours, append([]spot{beside(x, y)}, p.spotsAround(path.From, x)...)}
}

// placeCopy places a copy up to where it is lost.
func (p *placer) placeCopy(path scene.Path) note {
	from := p.startOf(path)
	to := max(p.x(path.Arrives), from+1)
	n := p.placeLevel(path, from, to)
	y, _ := p.pathRow(path)
	p.since, n.spots = path.Arrives, n.spots[:1] // beside the primary, the label would seem to be its value
	p.placeBehind(to, y, p.signs.loss, looks.Yours|cells.Bold)
	return n
}

// placeGhosts places what did not happen, and returns its labels.
func (p *placer) placeGhosts() (notes []note) {
	for _, g := range p.run.Ghosts {
		if !p.inView(g.Step) || slices.ContainsFunc(g.To, func(lane int) bool { return p.rows.y[lane] == hidden }) {
			continue
		}
		p.since = g.Step
		x, y := p.x(g.Step), p.rows.y[g.From]
		spots := p.spotsAround(g.From, x)
		if p.run.RoleOf(g.From) == trace.RoleStore {
			var back int
			y, back = p.pathRow(scene.Path{From: g.From, To: g.To[0]})
			from := x
			x = max(p.left+column(p.axis.At(g.Due))-p.first, from+3)
			for at := from; at < x; at++ {
				if at > from && p.use(at, y) == blank {
					p.mark(at, y, p.signs.ghost, looks.Yours, filled)
				}
			}
			p.placeBehind(x, y, p.signs.bend[armLeft|(armUp|armDown)&^back], looks.Yours)
			spots = []spot{beside(x, y)}
		}
		for i, lane := range g.To {
			head, text := p.headRow(y, lane), p.signs.ghostDown
			if p.rows.y[lane] < y {
				text = p.signs.ghostUp
			}
			if i == 0 {
				p.placeShaft(x, y, head, p.signs.ghostShaft, looks.Yours)
				spots = append(p.spotsAlong(x, y, head), spots...)
			}
			if head == y { // it takes the place of the corner
				p.mark(x, y, text, looks.Yours, sign)
			}
			p.placeBehind(x, head, text, looks.Yours)
		}
		notes = append(notes, note{g.Step, g.Labels, looks.Yours, spots})
	}
	return notes
}
