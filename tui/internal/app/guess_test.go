package app_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestGuess_keys(t *testing.T) {
	for _, c := range []struct {
		keys, headline, dial, enter string
		star                        bool
	}{
		{"2 4 enter", "Exactly right!", "24 s", "step through it", true},
		{"2 0 enter", "Close: 4 s too low. You said 20 s", "20 s", "just show me", false},
		{"2 0 enter right", "You said 20 s", "24 s", "step through it", false},
		{"2 0 enter enter enter pgup", "You said 20 s", "24 s", "step through it", false},
		{"G enter", "40 s too high", "64 s", "step through it", false},
		{"enter enter", "What is the shortest pause", "24 s", "step through it", false},
		{"right left enter enter", "What is the shortest pause", "24 s", "step through it", false},
		{"2 4 tab", "What is the shortest pause", "24 s", "step through it", false},
		{"p + + + + + right", "Exactly right!", "24 s", "step through it", false},
	} {
		t.Run(c.keys, func(t *testing.T) {
			a, _ := atGuess(t)
			screentest.Press(a, strings.Fields(c.keys)...)
			screentest.WantSeen(t, a, c.headline, "─ A pauses for ◂ "+c.dial+" ▸", c.enter)
			missed := strings.Contains(c.headline, "You said") || strings.Contains(c.headline, "too high")
			if got := a.Progress.Lesson(guessLesson); got.Broke != c.star || got.HasWrong() != missed {
				t.Errorf("the progress is %+v, want a star: %t, and a miss: %t", got, c.star, missed)
			}
		})
	}
}

func TestGuess_typedNumberMovesTheDial(t *testing.T) {
	for _, c := range []struct{ lesson, keys, want string }{
		{guessLesson, "2 4", "◂ 24 s ▸"},
		{guessLesson, "2 7", "◂ 28 s ▸"},
		{guessLesson, "6 4", "◂ 64 s ▸"},
		{guessLesson, "9 9 enter 3 2", "◂ 32 s ▸"},
		{guessLesson, "1 right 2 0", "◂ 20 s ▸"},
		{guessLesson, "2 4 backspace", "◂ ? ▸"},
		{dialLesson, "1 2 . 5", "◂ 12.5 s ▸"},
		{dialLesson, ". .", "◂ ? ▸"},
		{"redis/15-long-pause", "5", "◂ 5.1 s ▸"},
		{"zookeeper/02-herd", "3 6", "◂ 36 ▸"},
		{"choose/01-holder-crash", "3 9 2", "◂ crashes ▸"},
	} {
		a := atPhase(newcomer(t), c.lesson, catalog.AttackPhase)
		screentest.Press(a, strings.Fields(c.keys)...)
		screentest.WantSeen(t, a, c.want)
		if a.Count != 0 {
			t.Errorf("%q has gone into the footer", c.keys)
		}
	}
}

func TestGuess_numberBeyondTheDial(t *testing.T) {
	for _, c := range []struct{ lesson, keys, want string }{
		{"redis/15-long-pause", "22", "You typed 22, but the guesses go from 5.1 s to 19.1 s."},
		{"redis/15-long-pause", "48", "You typed 48,"},
		{"redis/15-long-pause", "2", "You typed 2,"},
		{"redis/15-long-pause", "12000ms", "You typed 12000ms,"},
		{"redis/15-long-pause", "12ms", "You typed 12ms,"},
		{"database/06-deadlock-order", "6", "from 5 ms to 0 ms"}, // the example
		{"zookeeper/02-herd", "136", "from 8 to 64"},
		{"choose/01-holder-crash", "29", "You typed 9, but the guesses go from 2 to"},
	} {
		t.Run(c.lesson+" "+c.keys, func(t *testing.T) {
			a := atPhase(newcomer(t), c.lesson, catalog.AttackPhase)
			for _, keys := range []string{c.keys, "enter"} {
				screentest.Press(a, keys)
				screentest.WantSeen(t, a, "◂ ? ▸", c.want)
			}
			if got := a.Progress.Lesson(c.lesson); got.Broke || got.HasWrong() {
				t.Errorf("the number counts as a guess: %+v", got)
			}
		})
	}
}

func TestGuess_typedUnit(t *testing.T) {
	bare, withUnit := newcomer(t), newcomer(t)
	screentest.Press(atPhase(bare, "redis/15-long-pause", catalog.AttackPhase), "12")
	screentest.Press(atPhase(withUnit, "redis/15-long-pause", catalog.AttackPhase), "7s12s")
	screentest.WantSeen(t, withUnit, "◂ 12.1 s ▸")
	if got, want := screentest.Seen(withUnit), screentest.Seen(bare); got != want {
		t.Errorf("after 12s the screen is\n%s\nwant that after 12:\n%s", got, want)
	}
}

func TestGuess_secondVisitEarnsNoStar(t *testing.T) {
	a, _ := atGuess(t)
	screentest.Press(a, "right", "enter", "q")
	screentest.Press(atPhase(a, guessLesson, catalog.AttackPhase), "2", "4", "enter")
	screentest.WantSeen(t, a, "Exactly right!")
	if a.Progress.Lesson(guessLesson).Broke {
		t.Error("an answer that was shown earns a star")
	}
}

func TestGuess_mouse(t *testing.T) {
	const each = 4 // columns of a position
	a, _ := atGuess(t)
	x, y := cellOf(screentest.Seen(a), "[●]")
	screentest.MouseAt(a, x+9*each, y, tea.MouseLeft)
	screentest.WantSeen(t, a, "Your guess: A pauses for ◂ 40 s ▸")
	a.Update(tea.MouseMotionMsg{X: x + 5*each, Y: y - 3, Button: tea.MouseLeft})
	screentest.MouseAt(a, 40, 8, tea.MouseWheelDown)
	wantUnseen(t, a, "██ 64 s")
	screentest.Click(t, a, "check my guess")
	screentest.WantSeen(t, a, "Close: 4 s too high", "···█", "██ 64 s")
}

// While the guess moves, only the dial's name, its row and the label of Enter may change.
func TestGuess_showsNothingEarly(t *testing.T) {
	lib, ids := extras.Content(nil), []string{guessLesson, "redis/15-long-pause", "database/03-clock", "zookeeper/02-herd", "choose/01-holder-crash"}
	if sweep.Wanted() {
		ids = lessonIDs(lib)
	}
	for _, id := range sweep.First(ids) {
		if screen.FindPhase(lib.Phases(id), catalog.AttackPhase).Name == "" {
			continue
		}
		for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
			a := app.NewApp(t.Context(), lib, tui.Options{Lang: lang})
			screentest.Resize(a, 80, 24)
			v := viewOf(atPhase(a, id, catalog.AttackPhase))
			if !v.Shows(route.KindDial) || !v.StaticScreen.Guessing {
				continue
			}
			first, guess := strings.Split(screentest.Seen(a), "\n"), v.StaticScreen.Round().Guess
			_, top := cellOf(screentest.Seen(a), " ╭─ "+guess.Label.In(lang))
			for _, o := range guess.Outcomes[1:] {
				screentest.Press(a, "right")
				rows := strings.Split(screentest.Seen(a), "\n")
				same := slices.Equal(rows[:top], first[:top]) && rows[top+2] == first[top+2]
				if !same || strings.ContainsAny(rows[top]+rows[top+1], "█✗") {
					t.Fatalf("%s shows a result before the guess:\n%s", id, screentest.Seen(a))
				}
				if headline := o.Verdict.In(lang) + " " + o.Detail.In(lang); cells.Width(headline) > 76 {
					t.Errorf("%s: %q needs a second row", id, headline)
				}
			}
		}
	}
}

// A time in the column of the names would read as another client.
func TestDial_tallGaugeHasNoRowNames(t *testing.T) {
	frame := screentest.Seen(atPhase(newcomer(t), "redis/15-long-pause", catalog.AttackPhase))
	if !regexp.MustCompile(`(?m)^ +┃[▁-▇].*\n +┃[▁-▇].*\n  redis `).MatchString(frame) {
		t.Errorf("want a gauge of three rows, named only by its server:\n%s", frame)
	}
}
