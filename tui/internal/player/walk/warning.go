package walk

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/tui/internal/player/runs"
)

// WarnOrGoOn is like [Walker.GoOn], except where that would give an answer away to a user who has not tried.
// There the first call only says so. It also refuses and clears a typed number that is not a guess.
// A clicker's keys do not use it.
func (w *Walker) WarnOrGoOn() {
	if w.cursor.Shows(route.KindDial) {
		if refusal := w.duel.Refusal(w.cursor.Visited()); !refusal.IsZero() {
			w.mover.TurnDial(0)
			w.app.Notice = refusal.In(w.app.Lang)
			return
		}
	}
	if warning := w.warning(); !warning.IsZero() && !w.display.Warned() {
		w.display.SetWarned()
		w.app.Notify(warning)
		return
	}
	w.GoOn()
}

// warning says what going on would give away. It is the zero text on most screens.
func (w *Walker) warning() i18n.Text {
	if w.cursor.Run() == nil || w.jobs.Busy(runs.SlotRun) || w.display.ShowsPane() || w.Frame().ReadsOn() {
		return i18n.Text{}
	}
	switch s := w.cursor.Visited(); {
	case w.cursor.Shows(route.KindPuzzle) && w.duel.Game(s).Untouched():
		return uitext.AgainForMove
	case w.isUnanswered():
		return uitext.AgainForAnswer
	}
	return i18n.Text{}
}

// isUnanswered reports whether the screen asks for a prediction, a guess or a patch, and the user has chosen none.
func (w *Walker) isUnanswered() bool {
	switch s := w.cursor.Visited(); {
	case w.display.Pointer() > 0:
		return false
	case w.cursor.Shows(route.KindDial):
		return w.duel.Guessing(s) && !w.duel.HasGuess(s)
	case w.cursor.Shows(route.KindPatches):
		return !w.duel.Done(w.cursor.Target(s.Next))
	}
	return w.display.Question() != nil && w.learner.Pending(w.cursor.Step()+1)
}
