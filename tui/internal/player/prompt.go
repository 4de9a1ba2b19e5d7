package player

import (
	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

var (
	textNameTaken = i18n.New("this name is taken", "这个名称已被使用")
	textNotSoFar  = i18n.New("nothing found for %q so far; f shows later steps", "到目前为止没有找到 %q；按 f 显示后续步骤")
)

// Prompt implements [screen.Editor].
func (p *Player) Prompt() *screen.Prompt { return p.display.Prompt() }

// Remark implements [screen.Editor].
func (p *Player) Remark() string {
	if p.display.TypingInDialog() {
		return ""
	}
	if !p.display.Naming() {
		return p.display.HitNumber()
	}
	if _, taken := p.experiments.TypedName(); taken {
		return p.app.Text(textNameTaken)
	}
	return ""
}

// Type passes a key to the dialog, edits a variant's name, or edits the query and moves to its first hit.
func (p *Player) Type(msg tea.KeyPressMsg) {
	if p.display.TypingInDialog() {
		p.display.Dialog().Type(msg)
		return
	}
	if p.display.Naming() {
		p.experiments.TypeName(msg)
		return
	}
	at, notice := p.display.TypeQuery(msg)
	if at >= 0 {
		p.mover.ToStep(at)
	}
	if notice != "" && p.display.HidesFuture() && p.cursor.Step() < p.cursor.Timeline().Len() {
		notice = p.app.Text(textNotSoFar, p.display.Query())
	}
	p.app.Notice = notice
}

func (p *Player) moveToHit(n, direction int) {
	step := p.cursor.Step()
	for range min(n, len(p.display.Hits())) {
		step = p.display.Hits().Next(step, direction)
	}
	p.mover.ToStep(step)
}
