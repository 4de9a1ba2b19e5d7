package figure

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// drawCrowdHistory draws a heap as high as the crowd's waiters, a column for each herd, and
// hatching while one of them is wrong.
func (p *painter) drawCrowdHistory() {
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
		pile(x, crowd.Waiting.At(p.steps[x]), p.signs.waits, looks.Belief, blank)
		if crowd.Wrong.At(p.steps[x]) > 0 {
			p.put(x, top, p.signs.wrong, looks.Bad|looks.WrongBand, bar)
		}
	}
	for _, c := range crowd.Woken {
		if c.Step <= p.step && crowd.Herd.At(c.Step) {
			pile(p.x(c.Step), c.Value, p.signs.holds, looks.Bad, sign)
		}
	}
}

// drawCrowdPresent draws the waiting clients as a field of dots, which swell when woken.
func (p *painter) drawCrowdPresent(a cells.Area) {
	crowd := p.run.Crowd
	waiting, woken := crowd.Waiting.At(p.step), crowd.Woken.At(p.step)
	if wrong := crowd.Wrong.At(p.step); wrong > 0 {
		a.Put(0, 0, p.choose(a.Width(), i18n.Sprintf("%d acting without the lock", "%d 个没有锁却在行事", wrong), i18n.Sprintf("%d wrong", "%d 个有误", wrong)), looks.Bad)
		a = a.Sub(0, 1, a.Width(), a.Height()-1)
	}
	if waiting+woken == 0 {
		return
	}
	width, rows := min(wordsWidth(p.options.Width)+1, a.Width()), a.Height()-1
	unit := ceilDiv(crowd.Peak, max(width*rows, 1))
	if unit > 10 {
		unit = ceilDiv(unit, 5) * 5
	}
	look := looks.Belief | cells.Bold
	if crowd.Herd.At(p.step) {
		look = looks.Bad
	}
	for i := range ceilDiv(max(waiting, woken), unit) {
		if i < ceilDiv(woken, unit) {
			a.Put(i%width, i/width, p.signs.request, look)
		} else {
			a.Put(i%width, i/width, p.signs.waits, looks.Belief)
		}
	}
	count := i18n.Sprintf("%d waiting", "%d 个在等待", waiting)
	if woken > 0 {
		count = i18n.Sprintf("%d woken", "%d 个被唤醒", woken)
	}
	y := min(ceilDiv(ceilDiv(crowd.Peak, unit), width), rows)
	x := a.Put(0, y, p.text(count), look) + 2
	if unit > 1 {
		a.Put(x, y, p.choose(a.Width()-x, i18n.Sprintf("a dot is %d clients", "一个点是 %d 个客户端", unit), i18n.Sprintf("a dot is %d", "一点 %d 个", unit)), looks.Dim)
	}
}

func ceilDiv(a, b int) int { return (a + b - 1) / b }
