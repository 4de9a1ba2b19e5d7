package app

import (
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/colorprofile"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// start returns the whole program at a size, with its lesson loaded.
func start(t testing.TB, width, height int, opts Options) *Model {
	t.Helper()
	a := New(t.Context(), screentest.Only(&screentest.Fixtures{}), opts, Colors(opts, colorprofile.ANSI256))
	screentest.Finish(a, a.Init())
	screentest.Resize(a, width, height)
	return a
}

func TestList_opensLesson(t *testing.T) {
	a := start(t, 80, 24, Options{})
	screentest.WantSeen(t, a, "Locks on Redis", "▸ How much one lock", "How much should one lock cover?")
	screentest.Press(a, "down")
	screentest.WantSeen(t, a, "▸ DEL deletes", "Whose lock does DEL delete", "del-unlock", "compare-and-delete")
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, "Whose lock does DEL", "go on")
	screentest.Press(a, "q")
	screentest.WantSeen(t, a, "▸ DEL deletes") // the place is remembered
}

func TestList_filterSurvivesLesson(t *testing.T) {
	a := start(t, 80, 24, Options{})
	screentest.Press(a, "/", "P", "a", "u", "s", "e", "space", "r", "e", "d", "i", "s")
	screentest.WantSeen(t, a, "▸ A long pause", "found: 1")
	if strings.Contains(screentest.Seen(a), "DEL deletes") || strings.Contains(screentest.Seen(a), "Why distributed locks") {
		t.Errorf("too much is left:\n%s", screentest.Seen(a))
	}
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, "A long pause", "Does it still hold", "go on")
	screentest.Press(a, "q", "esc")
	screentest.WantSeen(t, a, "DEL deletes", "▸ A long pause")
}

func TestList_noMatch(t *testing.T) {
	a := start(t, 80, 24, Options{})
	screentest.Press(a, "/", "x", "x", "x")
	screentest.WantSeen(t, a, `nothing matches "xxx"`, "found: 0")
	screentest.Press(a, "enter", "enter")
	screentest.WantSeen(t, a, "no lesson is chosen")
	screentest.Press(a, "/", "ctrl+u", "d", "e", "l", "enter")
	screentest.WantSeen(t, a, "Whose lock does DEL", "go on")
}

func TestStart_unlistedLesson(t *testing.T) {
	a := start(t, 80, 24, Options{Lesson: "mine.scn"})
	screentest.WantSeen(t, a, "mine.scn")
}

func TestStart_choosesLesson(t *testing.T) {
	a := start(t, 80, 24, Options{Lesson: "redis/15-long-pause"})
	screentest.Press(a, "q")
	screentest.WantSeen(t, a, "▸ A long pause")
}

func TestList_mouse(t *testing.T) {
	a := start(t, 80, 24, Options{})
	screentest.Click(t, a, "A long pause")
	screentest.WantSeen(t, a, "▸ A long pause", "Does it still hold")
	screentest.Click(t, a, "Locks on Redis") // a chapter cannot be chosen
	screentest.WantSeen(t, a, "▸ A long pause")
	screentest.MouseAt(a, 5, 5, tea.MouseWheelUp)
	screentest.WantSeen(t, a, "▸ Failover")
	screentest.Click(t, a, "A long pause")
	screentest.WantSeen(t, a, "▸ A long pause")
	screentest.Click(t, a, "A long pause")
	screentest.WantSeen(t, a, "Does it still hold", "go on")
}

func TestGuide_leadsToRun(t *testing.T) {
	a := start(t, 80, 24, Options{})
	screentest.Press(a, "W")
	screentest.WantSeen(t, a, "What if it is done twice?", "▸ It is a waste", "It does harm → redis/15-long-pause")
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, "An efficient lock", "▸ Delete it with care")
	screentest.Press(a, "esc")
	screentest.WantSeen(t, a, "What if it is done twice?")
	screentest.Press(a, "l", "enter")
	screentest.WantSeen(t, a, "Whose lock does DEL", "go on")
	screentest.Press(a, "q")
	screentest.WantSeen(t, a, "▸ Delete it with care") // other answers are a key away
	screentest.Press(a, "q", "q")
	screentest.WantSeen(t, a, "▸ How much one lock should cover") // the list is as it was left
}

func TestGuide_closes(t *testing.T) {
	for _, keys := range [][]string{{"W", "W"}, {"W", "q"}, {"W", "enter", "h", "h"}, {"W", "K", "K", "W"}, {"K", "W", "K", "K"}} {
		a := start(t, 80, 24, Options{Lesson: tracetest.MisDeleteID})
		screentest.Press(a, "7", "l")
		before := a.View().Content
		screentest.Press(a, keys...)
		if a.View().Content != before {
			t.Errorf("%q leads to another place:\n%s", keys, screentest.Seen(a))
		}
	}
}

func TestGuide_coveredByHelp(t *testing.T) {
	a := start(t, 80, 24, Options{})
	screentest.Press(a, "W", "enter", "?")
	screentest.WantSeen(t, a, "Keys", "go where the answer leads")
	screentest.Press(a, "q")
	screentest.WantSeen(t, a, "An efficient lock")
}

func TestGuide_afterFailedRun(t *testing.T) {
	a := start(t, 80, 24, Options{Lesson: "redis/09-failover"})
	screentest.Press(a, "W", "j", "enter")
	screentest.WantSeen(t, a, "Does it still hold", "go on")
}

func TestGlossary_fromAnywhere(t *testing.T) {
	for _, lesson := range []string{"", tracetest.MisDeleteID, "redis/09-failover"} {
		a := start(t, 80, 24, Options{Lesson: lesson})
		screentest.Press(a, "K")
		screentest.WantSeen(t, a, "A lock that ends by itself at a time.")
	}
}

func TestPage_opensLesson(t *testing.T) {
	a := start(t, 80, 24, Options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "7", "l", "K", "enter")
	screentest.WantSeen(t, a, "tab chooses a lesson that is named here")
	screentest.Press(a, "tab")
	glossary := a.View().Content
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, "A long pause", "Does it still hold", "go on")
	screentest.Press(a, "q")
	if a.View().Content != glossary {
		t.Errorf("another page than before:\n%s", screentest.Seen(a))
	}
	screentest.Press(a, "q") // what was open before the glossary
	screentest.WantSeen(t, a, "DEL deletes another's lock", "100 ms")
}

func TestPage_keepsListChoice(t *testing.T) {
	for _, keys := range [][]string{
		{"K", "tab", "enter", "q", "q"},                                 // to redis/15, the last one
		{"W", "down", "enter", "K", "tab", "enter", "q", "q", "q", "q"}, // by way of two pages
	} {
		a := start(t, 80, 24, Options{})
		screentest.Press(a, "g")
		before := a.View().Content
		screentest.Press(a, keys...)
		if a.View().Content != before {
			t.Errorf("after %q:\n%s", keys, screentest.Seen(a))
		}
	}
}

func TestLessonText_withoutLesson(t *testing.T) {
	a := start(t, 80, 24, Options{})
	screentest.Press(a, "?", "t")
	screentest.WantSeen(t, a, "Keys", "no run is open")
}
