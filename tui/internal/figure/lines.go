package figure

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// position says where a line lies.
type position struct {
	lane    int  // scene.None if it is not drawn
	unknown bool // no server can answer, so it stays where it was
}

func positions(line scene.Line) (track scene.Track[position]) {
	last := position{lane: scene.None}
	for _, c := range line.Lane {
		if last.unknown = c.Value == scene.None && !line.Own; !last.unknown {
			last.lane = c.Value
		}
		track = append(track, scene.Track[position]{{Step: c.Step, Value: last}}...)
	}
	return track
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
func (p *painter) hidesLine(x, y int) bool {
	text, _ := p.area.At(x, y)
	return text == p.signs.holds || text == p.signs.wrong || text == p.signs.works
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

// stretch is a part of a row, from one column up to but not including another.
type stretch struct{ lane, from, to int }

// stretches returns the level parts of a line, those in clients' rows first.
func (p *painter) stretches(line scene.Track[position]) (all []stretch) {
	for x := p.left; x < p.now; x++ {
		switch lane := line.At(p.steps[x]).lane; {
		case lane == scene.None:
		case len(all) > 0 && all[len(all)-1].lane == lane && all[len(all)-1].to == x:
			all[len(all)-1].to++
		default:
			all = append(all, stretch{lane, x, x + 1})
		}
	}
	away := func(s stretch) int {
		if p.run.Lanes[s.lane].Role == trace.RoleClient {
			return 0
		}
		return 1
	}
	slices.SortStableFunc(all, func(a, b stretch) int { return away(a) - away(b) })
	return all
}

// nameLines names a run's only lock once. Of several locks, each is named wherever a client has it.
func (p *painter) nameLines() {
	named := 0
	for _, line := range p.run.Lines {
		if !line.Name.IsZero() {
			named++
		}
	}
	for i, line := range p.run.Lines {
		if line.Name.IsZero() || line.Own {
			continue
		}
		for _, s := range p.stretches(p.lines[i]) {
			if named > 1 && s.lane == p.run.Home || p.putOnBar(s, p.lineNames(line.Name, named > 1), looks.Store) && named == 1 {
				break
			}
		}
	}
}

// lineNames returns the forms of a line's name: "row mug", and "mug" if there are several.
func (p *painter) lineNames(name i18n.Text, several bool) []string {
	full := p.text(name)
	if i := strings.LastIndexAny(full, " :"); several && i >= 0 && i+1 < len(full) {
		return []string{full, full[i+1:]}
	}
	return []string{full}
}

// putOnBar writes the first form that fits on a level stretch of a bar or a line, and reports
// whether one did. A piece of the bar stays on each side.
func (p *painter) putOnBar(s stretch, forms []string, look cells.Look) bool {
	y := p.rows.y[s.lane]
	for _, form := range forms {
		width := cells.Width(form) + 2
		for x := s.from + 1; x+width < s.to; x++ {
			if p.evenBar(x-1, x+width+1, y) {
				if text, _ := p.area.At(x, y); text == p.signs.holds && !p.options.Theme.ASCII {
					look = looks.Belief | cells.Reverse
				}
				p.put(x, y, " "+form+" ", look, label)
				return true
			}
		}
	}
	return false
}

// evenBar reports whether the cells from one column up to another hold the same piece of a bar.
// It must not be one that shows something wrong.
func (p *painter) evenBar(from, to, y int) bool {
	text, look := p.area.At(from+1, y)
	for x := from; x < to; x++ {
		t, l := p.area.At(x, y)
		if inner := x > from && x < to-1; p.use(x, y) == label || inner && (t != text || l != look || p.use(x, y) != bar) {
			return false
		}
	}
	return text != p.signs.wrong && text != p.signs.works
}
