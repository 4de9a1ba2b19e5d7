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

func atGuess(t *testing.T) *screen.App { return atPhase(newcomer(t), dialLesson, catalog.AttackPhase) }

func TestGuess_keys(t *testing.T) {
	for _, c := range []struct {
		keys, headline, dial, enter string
		star                        bool
	}{
		{"5 right enter", "Exactly right!", "35 s", "step through it", true},
		{"4 right enter", "Close: 5 s too low. You said 30 s", "30 s", "just show me", false},
		{"4 right enter right", "You said 30 s", "35 s", "step through it", false},
		{"4 right enter enter enter pgup", "You said 30 s", "35 s", "step through it", false},
		{"G enter", "50 s too high", "85 s", "step through it", false},
		{"enter", "What is the shortest job", "35 s", "step through it", false},
		{"right left enter", "What is the shortest job", "35 s", "step through it", false},
		{"5 right tab", "What is the shortest job", "35 s", "step through it", false},
		{"p + + + + + right", "Exactly right!", "35 s", "step through it", false},
		{"right enter q enter 5 right enter", "Exactly right!", "35 s", "step through it", false},
	} {
		t.Run(c.keys, func(t *testing.T) {
			a := newcomer(t)
			screentest.Press(a, "4", "enter")
			skipTo(t, a, catalog.AttackPhase)
			screentest.Press(a, strings.Fields(c.keys)...)
			screentest.WantSeen(t, a, c.headline, "─ A works for ◂ "+c.dial+" ▸", c.enter)
			if got := a.Progress.Lesson(dialLesson); got.Broke != c.star || got.HasWrong() {
				t.Errorf("the progress is %+v, want a star: %t", got, c.star)
			}
		})
	}
}

func TestGuess_mouse(t *testing.T) {
	const each = 4 // columns of a position
	a := atGuess(t)
	x, y := cellOf(screentest.Seen(a), "[●]")
	screentest.MouseAt(a, x+9*each, y, tea.MouseLeft)
	screentest.WantSeen(t, a, "Your guess: A works for ◂ 55 s ▸")
	a.Update(tea.MouseMotionMsg{X: x + 5*each, Y: y - 3, Button: tea.MouseLeft})
	screentest.MouseAt(a, 40, 8, tea.MouseWheelDown)
	wantUnseen(t, a, "██ 85 s")
	screentest.Click(t, a, "check my guess")
	screentest.WantSeen(t, a, "Close: 5 s too high", "···█", "██ 85 s")
}

// While the guess moves, only the dial's name, its row and the label of Enter may change.
func TestGuess_showsNothingEarly(t *testing.T) {
	lib, ids := extras.Content(nil), []string{dialLesson, "zookeeper/02-herd", "choose/01-holder-crash"}
	if sweep.Wanted() {
		ids = lessonIDs(lib)
	}
	for _, id := range ids {
		if screen.FindPhase(lib.Phases(id), catalog.AttackPhase).Name == "" {
			continue
		}
		for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
			a := app.NewApp(t.Context(), lib, tui.Options{Lang: lang})
			screentest.Resize(a, 80, 24)
			v := viewOf(atPhase(a, id, catalog.AttackPhase))
			if !v.Shows(route.KindDial) {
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
