package app

import (
	"errors"
	"reflect"
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
	"github.com/lockstep-sim/lockstep/tui/terminal"
)

func TestSuspend_anywhere(t *testing.T) {
	for name, tt := range map[string]struct {
		width  int
		lesson string
		keys   []string
	}{
		"list":      {80, "", nil},
		"filter":    {80, "", []string{"/", "x"}},
		"player":    {80, tracetest.MisDeleteID, nil},
		"search":    {80, tracetest.MisDeleteID, []string{"/", "x"}},
		"count":     {80, tracetest.MisDeleteID, []string{"5"}},
		"help":      {80, tracetest.MisDeleteID, []string{"?"}},
		"too small": {5, tracetest.MisDeleteID, nil},
	} {
		t.Run(name, func(t *testing.T) {
			a := start(t, tt.width, 24, Options{Lesson: tt.lesson})
			screentest.Press(a, tt.keys...)
			before := a.View().Content
			for _, msg := range []tea.Msg{screentest.KeyMsg("ctrl+z"), terminal.SuspendMsg{}} {
				_, cmd := a.Update(msg)
				// Bubble Tea does not export the message that has a command executed.
				if cmd == nil || reflect.TypeOf(cmd()) != reflect.TypeOf(tea.Exec(nil, nil)()) {
					t.Errorf("%v does not suspend", msg)
				}
			}
			if a.View().Content != before {
				t.Errorf("the screen is another one:\n%s", a.View().Content)
			}
		})
	}
}

func TestSuspend_withoutShell(t *testing.T) {
	a := start(t, 80, 24, Options{})
	a.signals.NoShell = true
	if _, cmd := a.Update(screentest.KeyMsg("ctrl+z")); cmd != nil {
		t.Error("ctrl+z does something")
	}
	screentest.WantSeen(t, a, "no shell could resume it here")
	for _, page := range []string{"", "K", "W"} {
		screentest.Press(a, page, "?", "G")
		screentest.WantSeen(t, a, "suspend; the shell's fg resumes (no shell could resume it here)")
		screentest.Press(a, "q", "q")
	}
}

func TestResume_showsError(t *testing.T) {
	a := start(t, 80, 24, Options{})
	a.Update(terminal.ResumedMsg{Err: errors.New("no terminal")})
	screentest.WantSeen(t, a, "no terminal")
}
