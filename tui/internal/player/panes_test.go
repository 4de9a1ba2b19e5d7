package player

import (
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestPanes_order(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("2 l tab", "store · redis", "!A gets the lock")
		s.press("tab", "rules so far")
		s.press("tab", "counters so far")
		s.press("tab", "A gets the lock")
		s.press("shift+tab", "counters so far", "back to the story")
		s.press("enter z", "store · redis", "rules so far", "counters so far")
		s.press("q", "A gets the lock")
		s.wantAt(wrong, 2)
	})
}

func TestPanes_scrollLimits(t *testing.T) {
	for _, key := range []string{"z", "s"} {
		a := start(t, 40, 12, options{Lesson: tracetest.MisDeleteID})
		screentest.Press(a, "2", "2", "l", key)
		top := a.View().Content
		screentest.Press(a, "9", "9", "pgdown")
		bottom := a.View().Content
		screentest.Press(a, "k")
		if a.View().Content == bottom {
			t.Errorf("%s: one line up from the bottom changes nothing", key)
		}
		screentest.Press(a, "9", "9", "pgup")
		if a.View().Content != top {
			t.Errorf("%s: pgup does not lead back to the top", key)
		}
		wantStep(t, a, 22)
	}
}

func TestMessages_toggle(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("1 2 l", "lease: 300 ms", "d messages")
		s.press("d", "▸  300 ms", "d picture", "The lease runs out")
		if signs, _ := playerOf(s.App).Legend(); signs[0].Sign != s.Theme.Sign.Holds {
			s.t.Errorf("the legend of the messages begins with %q", signs[0].Sign)
		}
		s.press("d", "!▸")
		screentest.Resize(s, 40, 12)
		s.press("d", "▸  300 ms", "no room for the picture")
	})
}

func TestMouse_clicks(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	screentest.Click(t, a, "go on")
	wantStep(t, a, 2)
	screentest.Press(a, "f", "2", "1", "G")
	screentest.Click(t, a, "░")
	if playerOf(a).cursor.Now() != "301 ms" {
		t.Errorf("a click just after the expiry leads to %s", playerOf(a).cursor.Now())
	}
	screentest.Press(a, "1", "2", "G", "d")
	screentest.Click(t, a, "(nil)")
	if playerOf(a).cursor.Now() != "101 ms" {
		t.Errorf("a click on a row leads to %s", playerOf(a).cursor.Now())
	}
	screentest.Click(t, a, right)
	if playerOf(a).cursor.Variant() != right {
		t.Error("a click on a tab does not switch the variant")
	}
}

func TestMouse_wheel(t *testing.T) {
	a := start(t, 80, 14, options{Lesson: tracetest.MisDeleteID})
	for range 3 {
		screentest.MouseAt(a, 20, 3, tea.MouseWheelDown)
	}
	screentest.MouseAt(a, 20, 3, tea.MouseWheelUp)
	wantStep(t, a, 2)
	screentest.Press(a, "s")
	before := screentest.Seen(a)
	screentest.MouseAt(a, 20, 3, tea.MouseWheelDown)
	wantStep(t, a, 2)
	if screentest.Seen(a) == before {
		t.Error("the wheel over the code does not scroll it")
	}
}

func TestShiftLanes_keys(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: "why/02-granularity"})
	screentest.Press(a, "9", "0", "l", "u")
	screentest.WantSeen(t, a, "u more lanes")
	screentest.Press(a, "7", "u")
	screentest.WantSeen(t, a, "lanes from w7 on")
	screentest.Press(a, "U")
	screentest.WantSeen(t, a, "lanes from w6 on")

	a = start(t, 200, 50, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "d", "u")
	screentest.WantSeen(t, a, "every lane is shown")
}
