package app

import (
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

func TestOptions_quitAfterLesson(t *testing.T) {
	for _, quits := range []bool{false, true} {
		opts := Options{Lesson: "redis/02-del-mis-delete", QuitAfterLesson: quits}
		a := New(t.Context(), extras.Content(nil), opts, looks.NoColor)
		a.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
		_, cmd := a.Update(tea.KeyPressMsg{Code: 'q', Text: "q"})
		if got := cmd != nil && cmd() == (tea.QuitMsg{}); got != quits {
			t.Errorf("with QuitAfterLesson %v, q quits: %v", quits, got)
		}
	}
}
