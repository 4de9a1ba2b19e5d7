package figure

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// stretch is a part of a row, from one column up to but not including another.
type stretch struct{ lane, from, to int }

// stretches returns the level parts of a line, those in clients' rows first.
func (p *placer) stretches(line scene.Track[position]) (all []stretch) {
	for x := p.left; x < p.now; x++ {
		switch lane := line.At(p.steps[x]).lane; {
		case lane == scene.None:
		case len(all) > 0 && all[len(all)-1].lane == lane && all[len(all)-1].to == x:
			all[len(all)-1].to++
		default:
			all = append(all, stretch{lane, x, x + 1})
		}
	}
	atClient := func(s stretch) bool { return p.run.Lanes[s.lane].Role == trace.RoleClient }
	first := slicex.Filter(all, atClient)
	return append(first, slices.DeleteFunc(all, atClient)...)
}

// nameLines names a run's only lock once. Of several locks, each is named wherever a client has it.
// A name in a server's row would suggest that the server holds the lock.
func (p *placer) nameLines() {
	p.since = 0
	var named []int
	for i, line := range p.run.Lines {
		if !line.Name.IsZero() && !line.Own {
			named = append(named, i)
		}
	}
	// A row's name is shorter than that of the gap before it, and matters more.
	slices.SortStableFunc(named, func(a, b int) int { return len(p.run.Lines[a].Name.En) - len(p.run.Lines[b].Name.En) })
	several := len(named) > 1
	for _, i := range named {
		for _, s := range p.stretches(p.lines[i]) {
			free := p.run.Lanes[s.lane].Role == trace.RoleStore || several && s.lane == p.run.Home
			if free || p.putOnBar(s, p.lineNames(p.run.Lines[i]), looks.Store, several) && !several {
				break
			}
		}
	}
}

// lineNames returns the forms of a line's name. Several locks all go by their brief names.
func (p *placer) lineNames(line scene.Line) []string {
	switch {
	case line.Brief.IsZero():
		return []string{p.text(line.Name)}
	case p.run.Subject == timeline.SubjectLock:
		return []string{p.text(line.Brief)}
	}
	return []string{p.text(line.Name), p.text(line.Brief)}
}

// putOnBar writes the first form that fits on a level stretch of a bar or a line, and reports
// whether one did. A piece of the bar stays on each side. Unless onBlocks is set, it avoids a bar that
// hides the line.
func (p *placer) putOnBar(s stretch, forms []string, look cells.Look, onBlocks bool) bool {
	y := p.rows.y[s.lane]
	for _, form := range forms {
		width := cells.Width(form) + 2
		for _, lead := range []int{2, 0} { // away from a sign, which the label would seem to explain
			for x := s.from + 1 + lead; x+width < s.to; x++ {
				if text, _ := p.area.At(x, y); (onBlocks || text != p.signs.holds) && p.evenBar(x-1-lead, x+width+1, y) {
					p.trail(x, y, " "+form+" ", p.onBar(x, y, look), label)
					return true
				}
			}
		}
	}
	return false
}

// onBar returns the look for a text in a cell. Where a bar is made of blocks, the text
// continues it in reverse.
func (p *painter) onBar(x, y int, look cells.Look) cells.Look {
	if text, _ := p.area.At(x, y); text == p.signs.holds && !p.options.Theme.ASCII {
		return looks.Belief | cells.Reverse
	}
	return look
}

// evenBar reports whether the cells from one column up to another hold the same piece of a bar.
// It must not be one that shows something wrong.
func (p *placer) evenBar(from, to, y int) bool {
	text, look := p.area.At(from+1, y)
	for x := from; x < to; x++ {
		t, l := p.area.At(x, y)
		if inner := x > from && x < to-1; p.use(x, y) == label || inner && (t != text || l != look || p.use(x, y) != bar) {
			return false
		}
	}
	return text != p.signs.wrong && text != p.signs.works
}
