package player

import (
	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// Prompt implements [screen.Editor].
func (p *Player) Prompt() *screen.Prompt { return &p.search.Prompt }

// Remark implements [screen.Editor].
func (p *Player) Remark() string { return p.search.Remark(p.step) }

// Type edits the query and moves to its first hit.
func (p *Player) Type(msg tea.KeyMsg) {
	at, notice := p.search.Take(msg, p.app.Lang, p.View().Find)
	if at >= 0 {
		p.MoveTo(at)
	}
	p.app.Notice = notice
}

// findAgain repeats the search after the run or the language has changed.
func (p *Player) findAgain() {
	if p.run != nil {
		p.search.Hits = p.View().Find(p.search.Value())
	}
}

func (p *Player) moveToHit(n, direction int) {
	step := p.step
	for range min(n, len(p.search.Hits)) {
		step = p.search.Hits.Next(step, direction)
	}
	p.MoveTo(step)
}
