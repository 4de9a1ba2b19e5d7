package app

import (
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// eachScreen calls f with the program showing each kind of screen.
func eachScreen(t *testing.T, f func(name string, a *Model)) {
	for name, key := range map[string]string{"list": "q", "player": "l", "page": "K", "guide": "W"} {
		a := start(t, 200, 70, Options{Lesson: tracetest.MisDeleteID})
		screentest.Press(a, key)
		f(name, a)
	}
}

func TestKeys_wellFormed(t *testing.T) {
	eachScreen(t, func(where string, a *Model) {
		var bound, hinted []string
		for _, k := range a.Top().Keys() {
			bound = append(bound, k.Names...)
			for _, h := range k.Hints {
				hinted = append(hinted, h.Keys...)
			}
		}
		for i, name := range bound {
			switch msg := screentest.KeyMsg(name); {
			case slices.Contains(bound[:i], name):
				t.Errorf("%s: %q is bound twice", where, name)
			case msg.Code == tea.KeyExtended:
				t.Errorf("%s: Bubble Tea has no key %q", where, name)
			case strings.ContainsAny(msg.Text, "0123456789"):
				t.Errorf("%s: %q is reserved for counts", where, name)
			}
		}
		for _, name := range hinted {
			if !slices.Contains(bound, name) {
				t.Errorf("%s: a hint shows the unbound key %q", where, name)
			}
		}
	})
}

func TestKeys_quit(t *testing.T) {
	for _, keys := range []string{"q", "ctrl+c", "enter ctrl+c", "/ ctrl+c", "? ctrl+c", "enter / ctrl+c"} {
		a := start(t, 80, 24, Options{})
		if _, ok := screentest.Press(a, strings.Fields(keys)...).(tea.QuitMsg); !ok {
			t.Errorf("%s does not quit", keys)
		}
	}
}

// allKeys opens the help, and turns past its first page if it has one.
func allKeys(a *Model) {
	keys := a.Top().Keys()
	screentest.Press(a, "?")
	if slices.ContainsFunc(keys, func(k screen.Key) bool { return !k.First.IsZero() }) {
		screentest.Press(a, "?")
	}
}

func TestHelp_everyKey(t *testing.T) {
	eachScreen(t, func(_ string, a *Model) {
		keys := a.Top().Keys()
		allKeys(a)
		for range 2 {
			screentest.Press(a, "L")
			for _, k := range keys {
				screentest.WantSeen(t, a, k.Help.In(a.Lang), a.Theme.KeyName(k.Names[0]))
			}
		}
	})
}

func TestHelp_namesExceptions(t *testing.T) {
	a := start(t, 250, 60, Options{Lesson: tracetest.MisDeleteID})
	allKeys(a)
	screentest.WantSeen(t, a, "next stop; it stops before an answer",
		"1 to 4 answer", "5v to the fifth variant", "hidden at first")
}

func TestHelp_suspendNeedsNoRun(t *testing.T) {
	a := start(t, 200, 60, Options{Lesson: "redis/09-failover"})
	allKeys(a)
	screentest.WantSeen(t, a, "the shell's fg resumes\n")
}

func TestHelp_unavailableKeys(t *testing.T) {
	for _, c := range []struct {
		name   string
		lesson string
		keys   []string
		want   []string
	}{
		{"nothing searched", tracetest.MisDeleteID, nil, []string{"next hit (nothing has been searched for)"}},
		{"nothing found", tracetest.MisDeleteID, []string{"/", "x", "y", "enter"}, []string{"next hit (the search found nothing)"}},
		{"no text", "why/02-granularity", nil, []string{"read the lesson (this lesson has no text)"}},
		{"one variant", "why/02-granularity", nil, []string{"next variant, same instant; at the end: its start (this lesson has one variant only)"}},
		{"no run", "redis/09-failover", nil, []string{"next step (no run is open)"}},
		{"nothing searched on a page", "", []string{"K"}, []string{"next hit (nothing has been searched for)", "read the lesson (no run is open)"}},
		{"no filter", "", nil, []string{"or else go back (no filter is set)"}},
		{"no lesson", "", []string{"/", "x", "y", "enter"}, []string{"open the lesson (no lesson is chosen)"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := start(t, 200, 60, Options{Lesson: c.lesson})
			screentest.Press(a, c.keys...)
			allKeys(a)
			screentest.WantSeen(t, a, c.want...)
		})
	}
}

func TestHelp_closes(t *testing.T) {
	for _, key := range []string{"?", "esc", "q"} {
		a := start(t, 80, 24, Options{Lesson: tracetest.MisDeleteID})
		before := a.View().Content
		allKeys(a)
		screentest.Press(a, "j", key)
		if a.View().Content != before {
			t.Errorf("%s does not close the help", key)
		}
	}
}

func TestHelp_scrolls(t *testing.T) {
	a := start(t, 40, 12, Options{Lesson: tracetest.MisDeleteID})
	allKeys(a)
	screentest.Press(a, "G")
	screentest.WantSeen(t, a, "With questions on", "▲")
	screentest.Press(a, "j", "j", "g")
	screentest.WantSeen(t, a, "Keys", "next step", "▼")
}

func TestHelp_wheel(t *testing.T) {
	a := start(t, 40, 12, Options{Lesson: tracetest.MisDeleteID})
	allKeys(a)
	screentest.MouseAt(a, 1, 1, tea.MouseWheelDown)
	screentest.WantSeen(t, a, "▲")
}

func TestHelp_searchWithinColumn(t *testing.T) {
	a := start(t, 80, 24, Options{Lesson: tracetest.MisDeleteID})
	allKeys(a)
	for _, query := range []string{"up, or step back", "gets its sign once you have seen it"} { // one in each column
		screentest.Press(a, "/", query)
		screentest.WantSeen(t, a, "1/1")
		screentest.Press(a, "enter")
	}
}

func TestHelp_describesCoveredScreen(t *testing.T) {
	a := start(t, 80, 24, Options{Lesson: tracetest.MisDeleteID})
	allKeys(a)
	screentest.Press(a, "/", "search in the steps shown")
	screentest.WantSeen(t, a, "1/1")
	screentest.Press(a, "enter", "q", "t", "?")
	screentest.WantSeen(t, a, "search in this text")
}
