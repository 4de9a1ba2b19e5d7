package figure

import (
	"sort"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// drawBeliefs draws what each client believes and does.
func (p *painter) drawBeliefs() {
	for i, lane := range p.run.Lanes {
		for x, y := p.left, p.rows.y[i]; x < p.now && lane.Role == trace.RoleClient; x++ {
			switch lane.Status.At(p.steps[x]) {
			case scene.StatusHolds:
				if !p.drawBand(x, y, looks.BeliefBand) {
					p.put(x, y, p.signs.holds, looks.Belief, bar)
				}
			case scene.StatusWrong:
				p.drawBand(x, y, looks.WrongBand)
				p.put(x, y, p.signs.wrong, looks.Bad, bar)
			case scene.StatusWorks:
				p.put(x, y, p.signs.works, looks.Bad, bar)
			case scene.StatusWaits:
				if p.keepsWaiting(&lane, x) {
					p.put(x, y, p.signs.waits, looks.Dim, blank)
				}
			default:
				if lane.Transaction.At(p.steps[x]) {
					p.put(x, y, p.signs.thin, looks.Plain, bar)
				} else if p.banded && p.rows.thick && p.step > 0 && lane.State.At(p.steps[x]) != trace.StateCrashed {
					p.put(x, y, p.signs.thin, looks.Ghost, blank)
				}
			}
		}
	}
}

// keepsWaiting reports whether the wait in a column lasts.
func (p *painter) keepsWaiting(lane *scene.Lane, x int) bool {
	return p.run.Lasts(lane.Status, sort.Search(len(lane.Status), func(i int) bool { return lane.Status[i].Step > p.steps[x] })-1)
}

// drawBand draws one column of a band, and reports whether the terminal shows bands.
func (p *painter) drawBand(x, y int, band cells.Look) bool {
	if !p.banded {
		return false
	}
	p.area.Put(x, y, " ", band)
	p.uses[y*p.edge+x] = bar
	if edge := looks.BeliefEdge; p.rows.thick {
		if band == looks.WrongBand {
			edge = looks.WrongEdge
		}
		p.area.Put(x, y-1, "▄", edge)
		p.area.Put(x, y+1, "▀", edge)
	}
	return true
}
