package figure

import (
	"cmp"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// drawPlans draws what each client is going to do.
func (p *painter) drawPlans() {
	for i, lane := range p.run.Lanes {
		if !lane.Plan.IsZero() {
			p.put(p.now+1, p.rows.y[i], p.plan(lane.Plan, p.edge-p.now-1), looks.Dim, label)
		}
	}
}

// plan returns as many whole actions of a plan as fit.
func (p *painter) plan(plan i18n.Text, room int) string {
	text, more := plan.In(p.options.Lang), ""
	for {
		line := p.options.Theme.Text(text + more)
		i := strings.LastIndex(text, " · ")
		if i < 0 || cells.Width(line) <= room {
			return p.options.Theme.Fit(line, room)
		}
		text, more = text[:i], " …"
	}
}

// drawCurrentRequest draws the request that leaves or is executed in this step, unless it has a
// mark. It gets its head when it has arrived.
func (p *painter) drawCurrentRequest() {
	s, x := p.run.Steps[p.step], p.x(p.step)
	from, to := s.Lane, s.Peer
	if s.Kind == trace.KindExec {
		from, to = to, from
	} else if s.Flight == 0 {
		return
	}
	if from == scene.None || to == scene.None || s.Request == nil || p.run.InCrowd(s) || min(p.rows.y[from], p.rows.y[to]) == hidden {
		return
	}
	y, now := p.rows.y[from], &placer{painter: p}
	if p.use(x, y) > bar || x > p.left && p.use(x-1, y) == sign || p.use(x, p.headRow(y, to)) == sign {
		return
	}
	if s.Kind == trace.KindExec {
		now.placeArrow(x, y, to, looks.Plain)
	} else {
		now.placeShaft(x, y, p.headRow(y, to)+cmp.Compare(to, from), p.signs.shaft, looks.Plain)
	}
	p.put(x, y, p.signs.request, p.onBar(x, y, looks.Title), sign)
	if len(p.run.Lanes[from].Transaction) > 0 {
		return // its tags name the statements
	}
	name, _, _ := strings.Cut(p.text(s.Request.Text), " ")
	now.placeLabel(strings.TrimSuffix(name, ".lua"), looks.Plain, now.spotsAround(from, x))
}
