package figure

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// drawValues draws each server's copy of the lock, or its count, and each resource's value.
func (p *painter) drawValues() {
	for i, lane := range p.run.Lanes {
		switch lane.Role {
		case trace.RoleStore:
			p.drawValueRow(p.rows.y[i], looks.Store, looks.Store, func(step int) scene.Value { return scene.Value{Text: lane.Has.At(step)} })
		case trace.RoleResource:
			p.drawValueRow(p.rows.y[i], looks.Plain, looks.Dim, lane.Value.At)
		}
	}
}

// drawValueRow writes each value where it begins, and a thin line for as long as it lasts. A
// value without room reaches back over the line before it; the later values come first.
func (p *painter) drawValueRow(y int, look, lineLook cells.Look, at func(step int) scene.Value) {
	var changes []int
	for x := p.left; x < p.now; x++ {
		if v := at(p.steps[x]); !v.Text.IsZero() && p.use(x, y) == blank {
			p.put(x, y, p.signs.thin, lineLook, blank)
			if x == p.left || v != at(p.steps[x-1]) {
				changes = append(changes, x)
			}
		}
	}
	const longest = 14 // cells
	limit := p.now
	for _, x := range slices.Backward(changes) {
		v, look := at(p.steps[x]), look|cells.Bold
		if v.Wrong {
			look = looks.Bad
		}
		text := p.text(v.Text)
		if w := cells.Width(text); w > longest || min(x, limit-w) < p.left {
			text = p.signs.request
		}
		if x < limit {
			x = min(x, limit-cells.Width(text))
			p.put(x, y, text, look, sign)
			limit = x - 1
		}
	}
}
