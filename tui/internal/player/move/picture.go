package move

import (
	"context"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/tui/internal/player/runs"
)

// position is a game on a board.
type position struct {
	board int
	moves string
}

// FollowGame brings the picture up to date with the shown board: at once if it is known, and otherwise from a job.
func (m *Mover) FollowGame() {
	if m.cursor.Run() == nil || !m.cursor.Shows(route.KindPuzzle) || !m.display.RunView().ShowsPicture() {
		m.jobs.Cancel(runs.SlotPicture)
		return
	}
	s := m.cursor.Visited()
	wanted := position{s.Board, m.duel.Game(s).Played()}
	switch {
	case m.duel.ShowKnownPicture(s):
		m.jobs.Cancel(runs.SlotPicture)
	case !m.jobs.Busy(runs.SlotPicture) || m.painting != wanted:
		activities := m.variants.Activities()
		m.painting = wanted
		m.jobs.Start(runs.SlotPicture, func(ctx context.Context) func() {
			picture := activities.Picture(ctx, wanted.board, wanted.moves)
			return func() { m.duel.ShowPicture(picture) }
		})
	}
}
