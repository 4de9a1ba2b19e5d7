package figure

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// valueRow is a server's copy of the lock or its count, a resource's value, or its top token.
type valueRow struct {
	y              int
	look, lineLook cells.Look
	values         scene.Track[scene.Value]
}

func (f *Figure) valueRows() (all []valueRow) {
	values := func(texts scene.Track[i18n.Text]) scene.Track[scene.Value] {
		return slicex.Map(texts, func(c timeline.Change[i18n.Text]) timeline.Change[scene.Value] {
			return timeline.Change[scene.Value]{Step: c.Step, Value: scene.Value{Text: c.Value}}
		})
	}
	for i, lane := range f.run.Lanes {
		switch y := f.rows.y[i]; lane.Role {
		case trace.RoleStore:
			all = append(all, valueRow{y, looks.Store, looks.Store, values(lane.Has)})
		case trace.RoleResource:
			all = append(all, valueRow{y, looks.Plain, looks.Dim, lane.Value}, valueRow{y + 1, looks.Plain, looks.Dim, values(lane.TopToken)})
		}
	}
	return all
}

// drawValueLines draws a thin line for as long as a row has a value.
func (p *painter) drawValueLines() {
	for _, row := range p.values {
		for x := p.left; x < p.now; x++ {
			if !row.values.At(p.steps[x]).Text.IsZero() && p.use(x, row.y) == blank {
				p.put(x, row.y, p.signs.thin, row.lineLook, blank)
			}
		}
	}
}

// placeValues writes each value where it begins. One without room reaches back over the line before
// it; the later values come first.
func (p *placer) placeValues() {
	const longest = 14 // cells
	for _, row := range p.values {
		limit := p.edge
		for i, c := range slices.Backward(row.values) {
			x, text, look := max(p.x(c.Step), p.left), p.text(c.Value.Text), row.look|cells.Bold
			if p.use(x, row.y) == upright {
				x++
			}
			if start := row.values[0]; i > 0 && start.Step == 0 && p.first == 0 { // the first value has nothing to reach back over
				x = max(x, p.left+min(cells.Width(p.text(start.Value.Text)), longest)+1)
			}
			if c.Step > p.step || x >= limit {
				continue
			}
			if at := p.x(c.Step); at > p.left && row.values.At(p.steps[at-1]) == c.Value { // it has changed back within a column
				limit = x
				continue
			}
			if c.Value.Wrong {
				look = looks.Bad
			} else if p.run.Succeeds(c.Step) {
				look = looks.Good | cells.Bold
			}
			if w := cells.Width(text); w > longest || min(x, limit-w) < p.left {
				text = p.signs.request
			}
			if x = min(x, limit-cells.Width(text)); text != "" {
				p.since, limit = c.Step, x-1
				p.mark(x, row.y, text, look, sign)
			} else {
				limit = x
			}
		}
	}
}
