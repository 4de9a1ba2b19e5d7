package app_test

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/golden"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/board"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func atFinale(t *testing.T) *screen.App {
	a := newcomer(t)
	board.Open(a, catalog.FinaleID)
	return a
}

func TestFinale_golden(t *testing.T) {
	a := atFinale(t)
	screentest.Press(a, "6")
	all := screentest.Seen(a)
	enterUntil(t, a, "Rule out the row lock")
	all += "\n" + screentest.Seen(a)
	enterUntil(t, a, "Which of these would you take?")
	screentest.Press(a, "4")
	all += "\n" + screentest.Seen(a)
	enterUntil(t, a, "First I try")
	golden.Check(t, "testdata/finale.golden", all+"\n"+screentest.Seen(a)+"\n")
}

func TestFinale_comparesMarksWithRuns(t *testing.T) {
	for keys, want := range map[string]string{
		"6":             "You were right about every lock.",
		"1 6 1":         "You were right about every lock.",
		"right x":       "wrong about: ZooKeeper, row lock",
		"n n n 1 5":     "You were right about: Redis, ZooKeeper, etcd, lock table.",
		"n n n 1 5 6 7": "You were right about: Redis, ZooKeeper, etcd, lock table. “Stops” counts",
	} {
		a := atFinale(t)
		screentest.Press(a, strings.Fields(keys)...)
		wantUnseen(t, a, "You were")
		screentest.Press(a, "enter")
		screentest.WantSeen(t, a, want)
	}
	a := atFinale(t)
	screentest.Press(a, "enter", "enter")
	wantUnseen(t, a, "You were")
}

func TestFinale_firstEnterOnAnUnmarkedRow(t *testing.T) {
	for keys, warns := range map[string]bool{
		"enter": true, "1 1 enter": true, "enter enter enter enter": true,
		"enter enter": false, "1 enter": false, "enter 1 enter": false, "pgdown pgup": false,
	} {
		a := atFinale(t)
		screentest.Press(a, strings.Fields(keys)...)
		seen := screentest.Seen(a)
		if strings.Contains(seen, "Press enter again") != warns || strings.Contains(seen, "run it") != warns {
			t.Errorf("%q must only warn: %t\n%s", keys, warns, seen)
		}
	}
	a := atFinale(t)
	screentest.Click(t, a, "run it")
	screentest.WantSeen(t, a, "next attack")
}

func TestFinale_marksMissesInTheGrid(t *testing.T) {
	a := atFinale(t)
	wantRow := func(want string) {
		t.Helper()
		if seen := screentest.Seen(a); !strings.Contains(strings.Join(strings.Fields(seen), " "), want) {
			t.Errorf("want the row %q:\n%s", want, seen)
		}
	}
	const missed = "power loss !✓ ✓ ✓ ✓ ✓ !✗ ✓"
	screentest.Press(a, "1", "enter")
	wantRow(missed)
	screentest.Press(a, "esc")
	board.Open(a, catalog.FinaleID)
	screentest.Press(a, "enter", "enter")
	wantRow(missed)
	wantRow("60 s pause ✗ ✗ ✗ ✗ ✗ ✓ ✗") // it has no marks
	screentest.Press(a, "n", "n", "n", "n", "7", "enter")
	wantRow("!✗ 13 s !✗ 15 s !✗13.5 s !✗43.1 s !✗ 13 s 6 ms !6 ms")
}

func TestFinale_opensRunsAndFiles(t *testing.T) {
	a := atFinale(t)
	screentest.Press(a, "enter", "enter", "up", "right", "right", "right", "right", "right")
	before := screentest.Seen(a)
	screentest.WantSeen(t, a, "[✗]", "Nobody closes A's connection")
	enterUntil(t, a, "back to the board")
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, before)
	screentest.Press(a, "up", "enter")
	screentest.WantSeen(t, a, "package inrow")
	screentest.Press(a, "esc", "esc", "enter")
	screentest.WantSeen(t, a, "Attack 2 of 5")
}

func TestFinale_explainsAStop(t *testing.T) {
	a := atFinale(t)
	screentest.Press(a, "n", "n", "n")
	screentest.WantSeen(t, a, "neither way", "run it")
	screentest.Press(a, "enter", "enter")
	screentest.Click(t, a, "stops")
	enterUntil(t, a, "back to the board")
	screentest.WantSeen(t, a, "✓ Consul, but A stops")
}

func TestFinale_mouse(t *testing.T) {
	a := atFinale(t)
	screentest.Click(t, a, "  6  ")
	screentest.Click(t, a, "run it")
	screentest.WantSeen(t, a, "You were right about every lock.")
	screentest.Click(t, a, "✗")
	screentest.WantSeen(t, a, "Nobody closes A's connection")
}

func TestFinale_ownChoice(t *testing.T) {
	a := atFinale(t)
	enterUntil(t, a, "Which of these would you take?")
	screentest.Press(a, "6")
	screentest.WantSeen(t, a, "Your own choice: row lock", "failed in “A loses power”")
	screentest.Press(a, "left")
	screentest.WantSeen(t, a, "Your own choice: lock table")
	screentest.Click(t, a, "  1  ")
	screentest.WantSeen(t, a, "Your own choice: Redis")
	screentest.Press(a, "up")
	screentest.WantSeen(t, a, "both leaders have token 1")
	screentest.Press(a, "esc", "enter")
	screentest.WantSeen(t, a, "First I try")
}

func TestFinale_resumesAndEarnsATick(t *testing.T) {
	a := atFinale(t)
	screentest.Press(a, "enter", "enter", "enter", "esc", "tab", "k", "enter")
	screentest.WantSeen(t, a, "Attack 2 of 5", "run it")
	screentest.Press(a, "n", "enter", "enter", "esc", "enter") // a skipped row stays skipped
	screentest.WantSeen(t, a, "Attack 4 of 5", "run it")
	enterUntil(t, a, "Your result")
	screentest.Press(a, "G", "enter", "k")
	screentest.WantSeen(t, a, "✓ all six")
}

func TestFinale_scrollsALongQuestion(t *testing.T) {
	a := atFinale(t)
	screentest.Resize(a, 40, 12)
	screentest.WantSeen(t, a, "read on")
	screentest.Press(a, "down", "down")
	screentest.WantSeen(t, a, "stuck?", "run it")
}

// Enter must show every word of every card, however small the window is.
func TestFinale_fitsEveryWindow(t *testing.T) {
	for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
		for _, size := range [][2]int{{40, 12}, {60, 18}, {80, 24}, {200, 50}} {
			a := atFinale(t)
			a.Lang = lang
			screentest.Resize(a, size[0], size[1])
			seen, screens := "", 0
			for finale := a.Top(); a.Top() == finale && screens < 100; screens++ {
				seen += screentest.Seen(a)
				screentest.Press(a, "enter")
			}
			grid, _ := a.Library.Board(catalog.FinaleID)
			for _, row := range grid.Rows {
				text := []rune(row.Answer.In(lang))
				if end := string(text[max(len(text)-2, 0):]); !strings.Contains(seen, end+" ") {
					t.Errorf("%s %v: the answer of %s is cut off", lang, size, row.Name)
				}
			}
			if screens == 100 || size[0] >= 80 && screens != finaleScreens {
				t.Errorf("%s %v: %d screens", lang, size, screens)
			}
		}
	}
}

// finaleScreens counts the learner's choice, the closing answer, and three screens for each row with a question:
// that question, the warning, and the results.
const finaleScreens = 26
