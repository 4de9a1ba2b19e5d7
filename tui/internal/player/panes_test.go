package player

import (
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/internal/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/runview"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestPanes_focusOrder(t *testing.T) {
	a := start(t, 40, 12, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "4", "l")
	for _, want := range []string{"A gets the lock", "store · redis", "invariants so far", "acquire.go:12", "counters so far", "redis  C"} {
		screentest.Press(a, "tab")
		screentest.WantSeen(t, a, want)
	}
	screentest.Press(a, "shift+tab", "shift+tab")
	screentest.WantSeen(t, a, "acquire.go:12")
}

func TestPanes_scrollLimits(t *testing.T) {
	a := start(t, 40, 12, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "2", "l", "shift+tab", "shift+tab", "9", "9", "j") // the code
	screentest.WantSeen(t, a, "▲", "return m.lease")
	bottom := a.View()
	screentest.Press(a, "k")
	if a.View() == bottom {
		t.Error("one line up from the bottom changes nothing: the scroll went beyond the text")
	}
	screentest.Press(a, "9", "9", "k")
	screentest.WantSeen(t, a, "package redislock", "▼")
}

func TestPanes_enlargeAndBack(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "2", "l", "shift+tab", "shift+tab")
	before := a.View()
	screentest.Press(a, "z")
	screentest.WantSeen(t, a, "// tryAcquire makes one attempt.")
	screentest.Press(a, "esc")
	if a.View() != before {
		t.Error("escape does not bring the panes back")
	}
	screentest.Press(a, "q")
	screentest.WantSeen(t, a, "distributed locks, step by step")
}

func TestBack_paneWithoutRoom(t *testing.T) {
	for _, keys := range [][]string{{"tab", "tab"}, {"tab", "tab", "z"}} {
		a := start(t, 60, 18, options{Lesson: tracetest.MisDeleteID})
		screentest.Press(a, "7", "l")
		screentest.Press(a, keys...)
		screentest.Press(a, "q")
		wantStep(t, a, 7)
		if playerOf(a).settings.Focus != runview.PaneLanes {
			t.Errorf("after %q and q the focus is on pane %d", keys, playerOf(a).settings.Focus)
		}
	}
}

func TestEnlarge_wholeStep(t *testing.T) {
	a := start(t, 40, 16, options{Lesson: "why/02-granularity"})
	screentest.Press(a, "9", "0", "l")
	screentest.WantSeen(t, a, "SET lock:order:1 #22…")
	screentest.Press(a, "z")
	screentest.WantSeen(t, a, "SET lock:order:1 #22\n NX PX 3000")
}

func TestEnlarge_wrapsCode(t *testing.T) {
	a := start(t, 40, 12, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "2", "1", "l", "shift+tab", "shift+tab")
	screentest.WantSeen(t, a, "   // The mistake: no look at the\n     owner.")
}

func TestMouse_clickOnRow(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	screentest.Click(t, a, "work 400ms")
	wantStep(t, a, 6)
	screentest.Press(a, "1", "6", "l")
	screentest.Click(t, a, "≠ B still") // a row that belongs to a step leads to it
	wantStep(t, a, 22)
}

func TestMouse_clickBelowRows(t *testing.T) {
	a := start(t, 80, 60, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "f", "2", "l")
	r := playerOf(a).frame().Rect(runview.PaneLanes)
	screentest.MouseAt(a, 20, r.Y+r.H-1, tea.MouseButtonLeft)
	wantStep(t, a, 2)
}

func TestMouse_clickOnPane(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "right") // at the beginning the question has the room of the panes
	for text, want := range map[string]runview.Pane{
		"invariants so far": runview.PaneInvariants, "mutual exclusion": runview.PaneInvariants,
		"store · redis": runview.PaneStore, "question": runview.PaneNarration,
	} {
		screentest.Click(t, a, text)
		if playerOf(a).settings.Focus != want {
			t.Errorf("a click on %q gives the focus to %d, want %d", text, playerOf(a).settings.Focus, want)
		}
	}
}

func TestMouse_wheel(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	for range 3 {
		screentest.MouseAt(a, 20, 5, tea.MouseButtonWheelDown)
	}
	wantStep(t, a, 3)
	screentest.MouseAt(a, 20, 5, tea.MouseButtonWheelUp)
	wantStep(t, a, 2)
	code := playerOf(a).frame().Rect(runview.PaneCode)
	before := screentest.Seen(a)
	screentest.MouseAt(a, code.X+2, code.Y+1, tea.MouseButtonWheelDown)
	wantStep(t, a, 2)
	if screentest.Seen(a) == before {
		t.Error("the wheel over the code does not scroll it")
	}
}
