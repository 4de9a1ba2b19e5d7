package figure

import (
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
)

// drawPlans draws what each client is going to do.
func (p *painter) drawPlans() {
	for s := range shaped(p.signs, layout.CellScript) {
		p.current = s
		p.put(p.now+1, p.rows.y[s.lane], p.plan(s.Forms[0], p.edge-p.now-1), s.ink(), label)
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

// drawPassing draws the message of this step, if its cells are free and it has no sign that stays.
func (p *painter) drawPassing() {
	passing, ok := p.layout.Passing(p.step)
	if !ok {
		return
	}
	s := newSign(p.run, &passing)
	x, y := p.xOf(s), p.rows.y[s.lane]
	crowded := p.use(x, y) > bar || x > p.left && p.use(x-1, y) == symbol
	if !p.hasRows(s) || crowded || p.use(x, p.headRow(y, s.to)) == symbol {
		return
	}
	p.current = s
	now := &placer{painter: p}
	now.placeNote(note{sign: s, forms: s.Forms, spots: now.placeRequest(s)})
}
