package interview

import (
	"context"
	"errors"
	"math/rand/v2"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/golden"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// startTasks opens the menu of the real library, whose rounds get the seeds 1, 2 and so on.
// With the seed 1, the answers of the first task are 14 and 8, and those of the second "A B" and "A".
func startTasks(keys ...string) *screen.App {
	a := screentest.NewApp(extras.Content(nil), 80, 24)
	a.Open = func(catalog.Link) {}
	Open(a)
	var seed uint64
	a.Top().(*menu).seed = func() uint64 { seed++; return seed }
	screentest.Press(a, keys...)
	return a
}

// readCode goes from the code to the run.
func readCode(a *screen.App) {
	for a.Top().(*practice).showsCode() {
		screentest.Press(a, "enter")
	}
}

// predict types each prediction key by key, and confirms it.
func predict(a *screen.App, predictions ...string) {
	readCode(a)
	for _, keys := range predictions {
		screentest.Press(a, strings.Split(keys, "")...)
		screentest.Press(a, "enter")
	}
}

func wantHidden(t *testing.T, a *screen.App, text string) {
	t.Helper()
	if strings.Contains(screentest.Seen(a), text) {
		t.Errorf("%q is on the screen:\n%s", text, screentest.Seen(a))
	}
}

func wantStored(t *testing.T, a *screen.App, id string, want progress.CardResult) {
	t.Helper()
	if got := a.Progress.Card(id); got != want {
		t.Errorf("%s is stored as %+v, want %+v", id, got, want)
	}
}

func TestPractice_golden(t *testing.T) {
	a := startTasks("enter")
	golden.Check(t, "testdata/task-code.golden", screentest.Gallery(a))
	predict(a, "14", "7")
	screentest.Press(a, "enter")
	golden.Check(t, "testdata/task-end.golden", screentest.Gallery(a))
	screentest.Press(a, "enter", "enter")
	golden.Check(t, "testdata/task-why.golden", screentest.Seen(a))
	screentest.Press(a, "tab")
	predict(a, "ab", "a")
	screentest.Press(a, "tab")
	predict(a, "a")
	screentest.Press(a, "b")
	golden.Check(t, "testdata/task-ask.golden", screentest.Seen(a))
	screentest.Press(a, "tab", "tab", "tab", "tab")
	golden.Check(t, "testdata/task-tally.golden", screentest.Seen(a))
}

func TestPredict_seconds(t *testing.T) {
	a := startTasks("enter")
	predict(a, "")
	screentest.WantSeen(t, a, "Run 1 of 2", "Type your prediction first")
	screentest.Press(a, "0", "1", "4", "5", "6")
	screentest.WantSeen(t, a, ": 145_ s")
	screentest.Press(a, "backspace", "enter")
	wantStored(t, a, "task-release", progress.CardResult{})
	predict(a, "9")
	screentest.WantSeen(t, a, "✓ right  You said: at 14 s.  The run says: at 14 s.", "harmless")
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, "✗ wrong  You said: at 9 s.  The run says: at 8 s.", "DEL removes B's lock")
	wantStored(t, a, "task-release", progress.CardResult{Again: true})
}

func TestPredict_fractionIsRefused(t *testing.T) {
	a := startTasks("enter")
	predict(a, "7.5")
	screentest.WantSeen(t, a, "Run 1 of 2", ": 7.5_ s", "whole seconds")
}

func TestPredict_clients(t *testing.T) {
	a := startTasks("enter", "tab")
	predict(a, "aa")
	screentest.WantSeen(t, a, "Run 1 of 2", "First tick")
	predict(a, "ba", "nAbb")
	screentest.WantSeen(t, a, "✓ right  You said: A and B.")
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, "✓ right  You said: only A.")
	wantStored(t, a, "task-failover", progress.CardResult{Practised: true})
	screentest.Press(a, "esc")
	screentest.WantSeen(t, a, "1 of 6 right")
}

func TestPredict_mouse(t *testing.T) {
	for _, width := range []int{80, 200} {
		a := startTasks("enter", "tab")
		screentest.Resize(a, width, 40)
		readCode(a)
		screentest.Click(t, a, "[ ] B")
		screentest.WantSeen(t, a, "[ ] A     [x] B")
		screentest.Click(t, a, "[ ] nobody")
		predict(a, "", "a")
		screentest.WantSeen(t, a, "✗ wrong  You said: nobody.")
	}
}

func TestPredict_changesOnlyBeforeTheEnds(t *testing.T) {
	a := startTasks("enter")
	predict(a, "3")
	screentest.Press(a, "left", "backspace")
	predict(a, "14", "9")
	screentest.Press(a, "left", "backspace", "1", "enter", "backspace", "8")
	screentest.WantSeen(t, a, "You said: at 9 s.")
	screentest.Press(a, "left")
	screentest.WantSeen(t, a, "You said: at 14 s.")
}

// The screens before both predictions must be the same if the task has no answers at all.
func TestPredict_showsNothingOfTheAnswer(t *testing.T) {
	sweep.Wide(t)
	for _, size := range [][2]int{{80, 24}, {200, 50}} {
		real, blank := startTasks("enter"), startTasks("enter")
		for _, task := range blank.Top().(*practice).attempts {
			task.Difference, task.FollowUps, task.Grades = i18n.Text{}, nil, catalog.Grades{}
			for i, run := range task.Runs {
				task.Runs[i] = catalog.TaskRun{Story: run.Story, Ask: run.Ask, Stopped: run.Stopped}
			}
		}
		real.Open = func(l catalog.Link) { t.Errorf("opened %+v", l) }
		screentest.Resize(real, size[0], size[1])
		screentest.Resize(blank, size[0], size[1])
		for range real.Library.Tasks() {
			for _, key := range []string{"G", "c", "space", "a", "1", "enter", "b", "2", "space", "c", "c", "left", "tab"} {
				if real.View().Content != blank.View().Content {
					t.Fatalf("the answer changes this screen:\n%s", screentest.Seen(real))
				}
				screentest.Press(real, key)
				screentest.Press(blank, key)
			}
		}
	}
}

func TestPredict_changedNumberWithoutColours(t *testing.T) {
	a := startTasks("enter")
	a.Theme = looks.NewTheme(false, looks.NoColor, looks.BackgroundUnknown)
	predict(a, "14")
	if view := a.View().Content; !strings.Contains(view, "\x1b[1;4m8") {
		t.Errorf("the new number is not bold and underlined: %q", view)
	}
}

func TestRun_fits80x24(t *testing.T) {
	sweep.Wide(t)
	a := startTasks()
	for _, a.Lang = range []i18n.Lang{i18n.English, i18n.Chinese} {
		for range 10 {
			screentest.Press(a, "enter")
			p := a.Top().(*practice)
			for p.at = range p.attempts {
				for s := range explaining {
					if p.goTo(s); p.sheet().below() > 0 || strings.Contains(screentest.Seen(a), "…") {
						t.Errorf("the screen is cut:\n%s", screentest.Seen(a))
					}
				}
			}
			screentest.Press(a, "esc")
		}
	}
}

func TestCode_comesBack(t *testing.T) {
	a := startTasks("enter")
	predict(a, "14")
	wantHidden(t, a, "func (l Lock) try")
	screentest.Press(a, "8", "c", "1")
	screentest.WantSeen(t, a, "func (l Lock) try")
	screentest.Press(a, "esc")
	screentest.WantSeen(t, a, "Run 2 of 2", ": 8_ s")
	screentest.Resize(a, 120, 40)
	screentest.WantSeen(t, a, "func (l Lock) try", ": 8_ s")
}

func TestFollowUps_enterReveals(t *testing.T) {
	a := startTasks("enter")
	predict(a, "14", "8")
	screentest.Press(a, "enter")
	for _, text := range []string{"Why only one run breaks", "One Lua script", "C now waits for B", "task 2 of 6"} {
		wantHidden(t, a, text)
		screentest.Press(a, "enter")
		screentest.WantSeen(t, a, text)
	}
}

func TestSpace_opensLessonOfTask(t *testing.T) {
	a, opened := startTasks("enter"), ""
	a.Open = func(l catalog.Link) { opened = l.Lesson }
	predict(a, "1", "1")
	if screentest.Press(a, "space"); opened != "redis/02-del-mis-delete" {
		t.Errorf("opened %q", opened)
	}
}

func TestTally_newRoundHasNewNumbers(t *testing.T) {
	a := startTasks("enter")
	predict(a, "14", "8")
	screentest.WantSeen(t, a, "TTL of 6 s")
	screentest.Press(a, "tab", "tab", "tab", "tab", "tab", "tab")
	screentest.WantSeen(t, a, "in 1 of 6 tasks", "✓ right    The release", "skipped  The failover")
	wantStored(t, a, "task-failover", progress.CardResult{})
	screentest.Press(a, "enter")
	readCode(a)
	screentest.WantSeen(t, a, "task 1 of 6", "TTL of 5 s", ": _ s")
	screentest.Press(a, "esc")
	screentest.WantSeen(t, a, "▸ Practise", "1 of 6 right", " 0 of ")
}

func TestOpen_seedsDiffer(t *testing.T) {
	a := screentest.NewApp(extras.Content(nil), 80, 24)
	Open(a)
	m := a.Top().(*menu)
	if first, second := m.seed(), m.seed(); first == second {
		t.Errorf("two rounds have the seed %d", first)
	}
}

func TestPracticeKeys_anyOrderAndSize(t *testing.T) {
	sweep.Wide(t)
	a, random := startTasks(), rand.New(rand.NewPCG(1, 2))
	for range 500 {
		if _, ok := a.Top().(*menu); ok {
			screentest.Press(a, "g", "enter")
		}
		keys, names := a.Top().Keys(), map[string]bool{}
		for _, k := range keys {
			for _, name := range k.Names {
				if names[name] {
					t.Fatalf("the key %q has two meanings:\n%s", name, screentest.Seen(a))
				}
				names[name] = true
			}
		}
		if name := keys[random.IntN(len(keys))].Names[0]; name != "esc" {
			screentest.Press(a, name, "enter")
		}
		screentest.Resize(a, 40+random.IntN(120), 12+random.IntN(35))
		screentest.MouseAt(a, random.IntN(100), random.IntN(30), tea.MouseLeft)
		a.View()
	}
}

// brokenTasks is a library whose task cannot be made.
type brokenTasks struct{ screentest.Session }

func (*brokenTasks) Tasks() []string { return []string{"release"} }

func (*brokenTasks) Task(context.Context, string, uint64) (*catalog.Task, error) {
	return nil, errors.New("no such file")
}

func TestOpenPractice_error(t *testing.T) {
	a := screentest.NewApp(screentest.Only(&brokenTasks{}), 80, 24)
	Open(a)
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, "▸ Practise", "no such file")
}
