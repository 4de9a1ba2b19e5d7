package figure

import (
	"math"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// leastTooth is the width of a lease in which a gauge can be seen to drain and be refilled.
const leastTooth = 3

// drawGauges draws the lease that is left at each server.
func (p *painter) drawGauges() {
	for i := range p.gauges {
		g := &p.gauges[i]
		for x := p.left; x < p.now; x++ {
			if l := g.At(p.steps[x]); l != nil {
				p.drawLevel(x, g, l)
			}
		}
	}
	if p.rows.gauge > 1 {
		p.drawGaugeScale(&p.gauges[0])
	}
}

// drawLevel draws one column of a gauge. Among narrow teeth it draws the lowest level.
func (p *painter) drawLevel(x int, g *scene.Gauge, l *scene.Lease) {
	at, look := max(p.axis.Time(float64(x-p.left+p.first)), p.run.Steps[l.Step].At), looks.Store
	if next := g.At(l.End); next != nil && next.Renews && l.End <= p.scale.Last && p.x(l.End)-p.x(l.Step) < leastTooth {
		at = p.run.Steps[l.End].At
	}
	if l.Expires == 0 {
		look = looks.Bad
	}
	levels := p.signs.levels
	left := max(int(math.Ceil(g.Level(l, at)*float64(p.rows.gauge*len(levels))-1e-9)), 1)
	for y := p.rows.y[g.Lane]; left > 0; y, left = y-1, left-len(levels) {
		p.put(x, y, levels[min(left, len(levels))-1], look, filled)
	}
}

// drawGaugeScale says what the upper rows of a tall gauge stand for, if that is the same all along.
func (p *painter) drawGaugeScale(g *scene.Gauge) {
	if slices.ContainsFunc(g.Leases, func(l scene.Lease) bool { return scene.Rounded(l.Full) != scene.Rounded(g.Full) }) {
		return
	}
	for row := 1; row < p.rows.gauge && p.step >= g.Leases[0].Step; row++ {
		text := p.text(i18n.Same(scene.Rounded(g.Full * float64(row+1) / float64(p.rows.gauge))))
		if x := p.left - 1 - cells.Width(text); x >= 0 {
			p.area.Put(x, p.rows.y[g.Lane]-row, text, looks.Dim)
		}
	}
}

// leaseLabels returns the labels of the leases, which go under their gauge.
func (p *placer) leaseLabels() (notes []note) {
	for _, g := range p.gauges {
		for _, l := range g.Leases {
			look := looks.Store
			if l.Expires == 0 {
				look = looks.Bad
			}
			if x := p.x(l.Step); p.inView(l.Step) {
				to := p.x(min(l.End, p.step))
				spots := []spot{along(p.rows.under(g.Lane), x+1, max(to, x+leastTooth)), along(p.rows.above(g.Lane), x+2, to-8)}
				notes = append(notes, note{l.Step, l.Labels, look, spots})
			}
		}
	}
	return notes
}
