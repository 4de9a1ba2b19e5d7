package player

import (
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/page"
	"github.com/lockstep-sim/lockstep/tui/internal/score"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// finishedLockKeys returns the key that opens the lock which the course has built. Only its last lesson has one.
func (p *Player) finishedLockKeys() []screen.Key {
	course, approaches := p.app.Path(), catalog.ApproachesOf(p.app.Library)
	if len(course) == 0 || course[len(course)-1] != p.lesson.ID || len(approaches) == 0 {
		return nil
	}
	open := func() {
		if err := page.OpenFile(p.app, approaches[0].File); err != nil {
			p.app.Notice = err.Error()
		}
	}
	return []screen.Key{{Names: []string{"F"}, Help: score.ReadLock, Do: open}}
}
