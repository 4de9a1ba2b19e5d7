package player

import (
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/internal/model/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/runview"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestPanes_focusOrder(t *testing.T) {
	a := start(t, 40, 12, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "4", "l")
	for _, want := range []string{"│A gets the reply", "store · redis", "rules so far", "mutex.go:12", "counters so far", "redis → A: OK"} {
		screentest.Press(a, "tab")
		screentest.WantSeen(t, a, want)
	}
	screentest.Press(a, "shift+tab", "shift+tab")
	screentest.WantSeen(t, a, "mutex.go:12")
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
	screentest.WantSeen(t, a, "Locks on Redis")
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
	screentest.Press(a, "1", "2", "l")
	screentest.Click(t, a, "(nil)")
	screentest.WantSeen(t, a, "101 ms · ")
}

func TestMouse_clickBelowRows(t *testing.T) {
	a := start(t, 80, 60, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "f", "2", "l")
	r := playerOf(a).frame().Rect(runview.PaneLanes)
	screentest.MouseAt(a, 20, r.Y+r.H-1, tea.MouseButtonLeft)
	wantStep(t, a, 2)
}

func TestMouse_clickOnPane(t *testing.T) {
	a := start(t, 200, 50, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "right") // at the beginning the question has the room of the panes
	for text, want := range map[string]runview.Pane{
		"rules so far": runview.PaneInvariants, "mutual exclusion": runview.PaneInvariants,
		"store · redis": runview.PaneStore, "no line has": runview.PaneCode,
	} {
		screentest.Click(t, a, text)
		if playerOf(a).settings.Focus != want {
			t.Errorf("a click on %q gives the focus to %d, want %d", text, playerOf(a).settings.Focus, want)
		}
	}
}

func TestMouse_wheel(t *testing.T) {
	a := start(t, 120, 40, options{Lesson: tracetest.MisDeleteID})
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

func TestShiftLanes_keys(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: "why/02-granularity"})
	screentest.Press(a, "9", "0", "l")
	screentest.WantSeen(t, a, "u more lanes")
	screentest.Press(a, "7", "u")
	screentest.WantSeen(t, a, "lanes from w7 on")
	screentest.Press(a, "U")
	screentest.WantSeen(t, a, "lanes from w6 on")

	a = start(t, 200, 50, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "u")
	screentest.WantSeen(t, a, "every lane is shown")
}
