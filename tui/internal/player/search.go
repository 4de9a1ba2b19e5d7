package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/match"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/traceview"
)

var textNotSoFar = i18n.New("nothing found for %q so far; f shows later steps", "到目前为止没有找到 %q；按 f 显示后续步骤")

// Prompt implements [screen.Editor].
func (p *Player) Prompt() *screen.Prompt {
	if p.naming.Active {
		return &p.naming
	}
	return &p.search.Prompt
}

// Remark implements [screen.Editor].
func (p *Player) Remark() string {
	if !p.naming.Active {
		return p.search.Remark(p.step)
	}
	if _, taken := p.typedName(); taken {
		return p.tr(textNameTaken)
	}
	return ""
}

// Type edits a variant's name, or edits the query and moves to its first hit.
func (p *Player) Type(msg tea.KeyMsg) {
	if p.naming.Active {
		p.typeName(msg)
		return
	}
	at, notice := p.search.Take(msg, p.app.Lang, p.find)
	if at >= 0 {
		p.MoveTo(at)
	}
	if notice != "" && p.hidesFuture() && p.step < p.timeline().Len() {
		notice = p.tr(textNotSoFar, p.search.Value())
	}
	p.app.Notice = notice
}

// find searches the steps that have been shown. Going back to a hit does not hide the others.
func (p *Player) find(query string) match.Hits {
	v := traceview.View{
		Theme:  p.app.Theme,
		Lang:   p.app.Lang,
		Run:    p.run.Diagram,
		Step:   max(p.step, p.search.Origin),
		Future: !p.hidesFuture(),
	}
	return v.Find(query)
}

// findAgain repeats the search after the run, the language or the steps shown have changed.
func (p *Player) findAgain() {
	if p.run != nil {
		p.search.Hits = p.find(p.search.Value())
	}
}

// widenSearch includes the steps that moving forward has revealed.
func (p *Player) widenSearch() {
	if !p.search.Active && p.step > p.search.Origin && p.hidesFuture() {
		p.search.Origin = p.step
		p.findAgain()
	}
}

// knowsFuture reports whether the user has seen the whole run on a dial. Only colours make later steps faint.
func (p *Player) knowsFuture() bool {
	r := p.duelRun()
	return r != nil && r.HasDial() && p.app.Theme.Colors != looks.NoColor
}

func (p *Player) hidesFuture() bool {
	if p.knowsFuture() {
		return p.duel.noFuture
	}
	return !p.app.Progress.Settings().LaterSteps
}

func (p *Player) toggleFuture() {
	if p.knowsFuture() {
		p.duel.noFuture = !p.duel.noFuture
	} else {
		p.app.Progress.SetLaterSteps(p.hidesFuture())
	}
	p.findAgain()
}

func (p *Player) moveToHit(n, direction int) {
	step := p.step
	for range min(n, len(p.search.Hits)) {
		step = p.search.Hits.Next(step, direction)
	}
	p.MoveTo(step)
}
