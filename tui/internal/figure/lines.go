package figure

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// position says where a line lies.
type position struct {
	lane    int  // scene.None if it is not drawn
	unknown bool // no server can answer, so it stays where it was
}

// positions follows a line. With a primary, a free lock lies in that server's row.
func (f *Figure) positions(line scene.Line) (track scene.Track[position]) {
	last := position{lane: scene.None}
	for step := range f.run.Steps {
		lane := f.laneAt(line.Lane.At(step), step)
		if last.unknown = lane == scene.None; !last.unknown {
			last.lane = lane
		}
		track.Set(step, last)
	}
	return track
}

// laneAt returns the lane whose row stands for a lane at a step.
func (f *Figure) laneAt(lane, step int) int {
	if lane == f.run.Home && len(f.run.Primary) > 0 {
		return f.run.Primary.At(step)
	}
	return lane
}

// piece is what the lines leave in one cell.
type piece struct {
	arms            uint8
	corner, through bool
	known           bool
}

// drawLines draws the lock lines. They join where one of them turns, and otherwise cross.
func (p *painter) drawLines() {
	column := make([]piece, p.rows.height)
	for x := p.left; x < p.now; x++ {
		clear(column)
		for _, line := range p.lines {
			p.addPieces(column, line.At(p.steps[x-1]), line.At(p.steps[x]))
		}
		for y, c := range column {
			switch {
			case c.through && !c.corner:
				p.put(x, y, p.signs.line[armUp|armDown], looks.Store, upright)
			case c.through:
				p.put(x, y, p.signs.line[c.arms|armUp|armDown], looks.Store, upright)
			case c.corner:
				p.put(x, y, p.signs.line[c.arms], looks.Store, upright)
			case c.arms == 0 || p.hidesLine(x, y):
			case c.known:
				p.put(x, y, p.signs.line[c.arms], looks.Store, bar)
			default:
				p.put(x, y, p.signs.unknown, looks.Store, bar)
			}
		}
	}
}

// hidesLine reports whether a cell holds a sign that matters more than a level piece of a line.
// Work just before the line leaves does not: a client's deadline comes a moment before the expiry.
func (p *painter) hidesLine(x, y int) bool {
	text, _ := p.area.At(x, y)
	leaves := func(line scene.Track[position]) bool {
		return line.At(p.steps[x]) != line.At(p.steps[min(x+1, p.now-1)])
	}
	return text == p.signs.holds || text == p.signs.wrong || text == p.signs.works && !slices.ContainsFunc(p.lines, leaves)
}

// addPieces adds one line's way through a column.
func (p *painter) addPieces(column []piece, from, to position) {
	if to.lane == scene.None {
		return
	}
	end := &column[p.rows.y[to.lane]]
	if from.lane == to.lane || from.lane == scene.None {
		end.arms, end.known = end.arms|armLeft|armRight, end.known || !to.unknown
		return
	}
	top, bottom := p.rows.y[from.lane], p.rows.y[to.lane]
	start := &column[top]
	start.arms, start.corner, end.arms, end.corner = start.arms|armLeft, true, end.arms|armRight, true
	top, bottom = min(top, bottom), max(top, bottom)
	column[top].arms |= armDown
	column[bottom].arms |= armUp
	for y := top + 1; y < bottom; y++ {
		column[y].through = true
	}
}
