package player

import (
	"github.com/lockstep-sim/lockstep/tui/internal/page"
	"github.com/lockstep-sim/lockstep/tui/internal/score"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// finishedLockKeys returns the key that opens the lock which the course has built. Most lessons have none.
func (p *Player) finishedLockKeys() []screen.Key {
	built, offered := p.app.Library.FinishedLock(p.lesson.ID)
	if !offered {
		return nil
	}
	open := func() {
		if err := page.OpenFile(p.app, built.File); err != nil {
			p.app.Notice = err.Error()
		}
	}
	return []screen.Key{{Names: []string{"F"}, Help: score.ReadLock, Do: open}}
}
