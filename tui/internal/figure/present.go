package figure

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

// drawPresent draws the now line and, if asked to, the words right of it.
func (p *painter) drawPresent(words bool) {
	x := p.now + 2
	room := p.options.Width - 1 - x
	for i, lane := range p.run.Lanes {
		switch y := p.rows.y[i]; {
		case !words:
		case p.step == 0 && !lane.Plan.IsZero():
			p.area.Put(x, y, p.plan(lane.Plan, room), looks.Dim)
		case lane.Role == scene.RoleCrowd:
			p.drawCrowdPresent(p.area.Sub(x, y, room, p.rows.crowd))
		default:
			p.drawWords(x, y, room, lane.Words.At(p.step))
		}
	}
	for y := 1; y < p.rows.height; y++ {
		if text, look := p.area.At(p.now, y); text == " " {
			p.area.Put(p.now, y, p.signs.now, looks.Dim|look.Band())
		}
	}
}

// choose returns the first form that fits, or nothing.
func (p *painter) choose(room int, forms ...i18n.Text) string {
	for _, form := range forms {
		if text := p.text(form); cells.Width(text) <= room {
			return text
		}
	}
	return ""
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

// drawWords draws a lane's present. A belief goes on behind its words.
func (p *painter) drawWords(x, y, room int, w scene.Words) {
	forms, look := w.At(p.run.Steps[p.step].At), looks.Tone(w.Tone)
	if !w.Believes {
		_, behind := p.area.At(x, y)
		p.area.Put(x, y, p.choose(room, forms...), look|behind.Band())
		return
	}
	band, prefix := looks.BeliefBand, ""
	if w.Tone == scene.ToneWrong {
		band, prefix = looks.WrongBand, p.options.Theme.Text("≠ ")
	}
	if !p.banded {
		p.area.Put(x-1, y, " "+prefix+p.choose(room-cells.Width(prefix), forms...)+" ", look|cells.Reverse|cells.Bold)
		return
	}
	text := p.choose(room, forms...)
	for at := p.now; at <= x+cells.Width(text); at++ {
		p.drawBand(at, y, band)
	}
	p.area.Put(x, y, text, looks.Title|band)
}

// drawTimes labels the present exactly, and then the start, the failures and the stops as far
// as they have room.
func (p *painter) drawTimes() {
	present := i18n.Duration(scene.Duration(p.run.Steps[p.step].At))
	limit := max(p.now-cells.Width(present)/2, 0)
	p.area.Put(limit, 0, present, looks.Title)
	if x := limit + cells.Width(present) + 2; p.step == 0 {
		p.area.Put(x, 0, p.choose(p.options.Width-margin-x, i18n.New("time runs to the right, not to scale", "时间向右，不按比例")), looks.Dim)
	}
	if p.rows.ruler >= 0 {
		p.area.Fill(p.left, p.rows.ruler, p.now-p.left, p.signs.thin, looks.Ghost)
	}
	taken := make([]bool, limit+2)
	mark := func(step int) {
		x, text := p.x(step), "0"
		if at := p.run.Steps[step].At; at > 0 {
			text = scene.Rounded(at)
		}
		end := x + cells.Width(text)
		if step > p.step || x < p.left || end+2 > limit || text == present || strings.Contains(p.timesRow(), " "+text+" ") {
			return
		}
		if slices.Contains(taken[x-2:end+2], true) {
			return
		}
		for at := x; at < end; at++ {
			taken[at] = true
		}
		p.area.Put(x, 0, text, looks.Dim)
		p.area.Put(x, p.rows.ruler, p.signs.tick, looks.Ghost)
	}
	for _, step := range layout.Ticks(p.run) {
		mark(step)
	}
	for _, v := range p.run.Violations {
		if x := p.x(v.Step); v.Step <= p.step && x >= p.left {
			p.area.Put(x, p.rows.ruler, p.signs.broken, looks.Bad)
		}
	}
}

// timesRow returns the labels of the times so far.
func (p *painter) timesRow() string {
	var b strings.Builder
	for x := range p.now {
		text, _ := p.area.At(x, 0)
		b.WriteString(text)
	}
	return b.String()
}
