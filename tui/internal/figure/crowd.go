package figure

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// drawCrowd draws a heap as high as the crowd's waiters, a column for each herd, and hatching
// while one of them is wrong.
func (p *painter) drawCrowd() {
	crowd := p.run.Crowd
	if crowd == nil {
		return
	}
	top := p.rows.y[p.run.CrowdLane()]
	bottom := top + p.rows.crowd - 1
	pile := func(x, clients int, text string, look cells.Look, u use) {
		for i := range ceilDiv(clients*p.rows.crowd, max(crowd.Peak, p.rows.crowd)) {
			p.put(x, bottom-i, text, look, u)
		}
	}
	for x := p.left; x < p.now; x++ {
		pile(x, crowd.Waiting.At(p.steps[x]), p.signs.waits, looks.Dim, blank)
		if crowd.Wrong.At(p.steps[x]) > 0 {
			p.put(x, top, p.signs.wrong, looks.Bad|looks.WrongBand, bar)
		}
	}
	for _, c := range crowd.Woken {
		if c.Step <= p.step && crowd.Herd.At(c.Step) {
			pile(p.x(c.Step), c.Value, p.signs.fault, looks.Bad|cells.Reverse, sign)
		}
	}
}

// crowdLabels returns labels for the most clients in view that are woken or wait at once.
func (p *placer) crowdLabels() (notes []note) {
	crowd, lane := p.run.Crowd, p.run.CrowdLane()
	if crowd == nil {
		return nil
	}
	add := func(counts scene.Track[int], look cells.Look, en, zh string) {
		var most timeline.Change[int]
		for _, c := range counts {
			if c.Value > most.Value && p.inView(c.Step) {
				most = c
			}
		}
		spots := []spot{along(p.rows.above(lane), p.x(most.Step), p.x(most.Step)+4)}
		for y := p.rows.y[lane]; y < p.rows.end[lane]; y++ {
			spots = append([]spot{beside(p.x(most.Step), y)}, append(spots, along(y, p.x(most.Step), p.edge))...)
		}
		if most.Value > 0 {
			notes = append(notes, note{most.Step, []i18n.Text{i18n.Sprintf(en, zh, most.Value)}, look, spots})
		}
	}
	add(crowd.Woken, looks.Title, "%d woken", "%d 个被唤醒")
	add(crowd.Waiting, looks.Plain, "%d waiting", "%d 个在等待")
	return notes
}

// labelWrongCrowd says on the hatching how many of a crowd are the first to be wrong.
func (p *placer) labelWrongCrowd() {
	if p.run.Crowd == nil {
		return
	}
	c := slicex.Find(p.run.Crowd.Wrong, func(c timeline.Change[int]) bool { return c.Value > 0 && p.inView(c.Step) })
	if text := p.text(i18n.Sprintf(" %d acting without the lock ", " %d 个没有锁却在行事 ", c.Value)); c.Value > 0 {
		p.since = c.Step
		p.mark(min(p.x(c.Step)+1, p.edge-cells.Width(text)), p.rows.y[p.run.CrowdLane()], text, looks.Bad, label)
	}
}

func ceilDiv(a, b int) int { return (a + b - 1) / b }
