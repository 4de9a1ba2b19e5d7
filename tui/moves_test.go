package tui_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/player"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

const crashLesson = "redis/01-setnx-expire-crash"

func viewOf(a *screen.App) *runscreen.View { return a.Top().(*player.Player).View() }

// atMove opens a lesson as its entry in the list does.
func atMove(t *testing.T, id string) *screen.App {
	a := newcomer(t)
	a.OpenLesson(id)
	screentest.Finish(a, a.Init())
	return a
}

func wantLeg(t *testing.T, a *screen.App, name string) {
	t.Helper()
	if got := viewOf(a).Shown.Name; got != name {
		t.Fatalf("the screen shows %s, want %s:\n%s", got, name, screentest.Seen(a))
	}
}

func TestMove_loseThenWin(t *testing.T) {
	a := atMove(t, crashLesson)
	screentest.WantSeen(t, a, "Crash A once", "1 ▸before SETNX", "enter  crash A here", "tab show me", "n skip")
	screentest.Press(a, "right", "right", "enter")
	screentest.WantSeen(t, a, "B has it at 31.01 s", "Not this time", "already executed EXPIRE", "tried: 3", "try again")
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, "4 ▸before release")
	if a.Progress.Lesson(crashLesson).Broke {
		t.Error("a miss counts as a win")
	}
	screentest.Press(a, "2")
	screentest.WantSeen(t, a, "B will wait for ever", "That did it", "enter  go on")
	if !a.Progress.Lesson(crashLesson).Broke {
		t.Error("the win is not in the score")
	}
	screentest.Press(a, "L")
	screentest.WantSeen(t, a, "得手了", "B 只能永远等下去")
	screentest.Press(a, "enter")
	wantLeg(t, a, "setnx-expire")
}

func TestMove_rematchOpensOnTheSameMove(t *testing.T) {
	a := atMove(t, crashLesson)
	enterUntil(t, a, "on the fix")
	screentest.WantSeen(t, a, "2 ▸after SET")
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, "The fix holds against all 3", "enter  go on")
	screentest.Press(a, "enter")
	if wantLeg(t, a, "set-nx-px"); viewOf(a).Follows && viewOf(a).Question == nil {
		t.Errorf("the cure is introduced twice:\n%s", screentest.Seen(a))
	}
}

func TestMove_showMeAndSkip(t *testing.T) {
	a := atMove(t, crashLesson)
	screentest.Press(a, "w")
	screentest.WantSeen(t, a, "n skips it")
	screentest.Press(a, "tab")
	screentest.WantSeen(t, a, "B will wait for ever")
	if screentest.Press(a, "2"); a.Progress.Lesson(crashLesson).Broke {
		t.Error("an answer that was shown counts as a win")
	}
	screentest.Press(a, "q")
	a.OpenLesson(crashLesson)
	screentest.Finish(a, a.Init())
	screentest.Press(a, "n")
	wantLeg(t, a, "setnx-expire")
}

func TestMove_film(t *testing.T) {
	a := atMove(t, crashLesson)
	var total time.Duration
	var steps []int
	a.Tick = func(wait time.Duration, msg func(time.Time) tea.Msg) tea.Cmd {
		total, steps = total+wait, append(steps, viewOf(a).Step)
		if seen := screentest.Seen(a); strings.Contains(seen, "survived") {
			t.Errorf("the verdict shows during the run:\n%s", seen)
		}
		return func() tea.Msg { return msg(time.Time{}) }
	}
	screentest.Press(a, "3")
	screentest.WantSeen(t, a, "Not this time")
	if total < 900*time.Millisecond || total > 1200*time.Millisecond || len(steps) < 10 || !slices.IsSorted(steps) {
		t.Errorf("the run took %v, with frames at the steps %v", total, steps)
	}

	_, ticks := a.Update(screentest.KeyMsg("4"))
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, "A never released")
	screentest.Press(a, "left")
	stepped := screentest.Seen(a)
	screentest.Finish(a, ticks)
	screentest.WantSeen(t, a, stepped, "to the result")
}

func TestMove_goingBack(t *testing.T) {
	for _, id := range []string{crashLesson, "choose/01-holder-crash"} {
		a := atMove(t, id)
		var forth, back []string
		for ; viewOf(a).End == nil; screentest.Press(a, "enter") {
			forth = append(forth, viewOf(a).Shown.Name)
		}
		for screentest.Press(a, "pgup"); a.Notice == ""; screentest.Press(a, "pgup") {
			back = append(back, viewOf(a).Shown.Name)
		}
		if slices.Reverse(back); !slices.Equal(slices.Compact(forth), slices.Compact(back)) {
			t.Errorf("enter shows %q, and pgup %q", forth, back)
		}
	}
}

func TestMove_resumes(t *testing.T) {
	a := atMove(t, crashLesson)
	enterUntil(t, a, "on the fix")
	screentest.Press(a, "q")
	link, text := a.Resume(a.Entry(crashLesson))
	a.Open(link)
	screentest.Finish(a, a.Init())
	if wantLeg(t, a, "rematch"); text != "go on with your move" {
		t.Errorf("the list offers %q", text)
	}
	screentest.Press(a, "n")
	wantLeg(t, a, "set-nx-px")
}

func TestMove_presenting(t *testing.T) {
	a := atMove(t, crashLesson)
	screentest.Press(a, "p", "1")
	screentest.WantSeen(t, a, "Not this time")
	screentest.Press(a, "left", "right")
	screentest.WantSeen(t, a, "That did it")
	screentest.Press(a, "right")
	if wantLeg(t, a, "setnx-expire"); a.Progress.Lesson(crashLesson).Broke {
		t.Error("an audience's win counts")
	}
}

func TestMove_mouse(t *testing.T) {
	a := atMove(t, crashLesson)
	screentest.MouseAt(a, 40, 8, tea.MouseButtonWheelDown)
	screentest.WantSeen(t, a, "2 ▸before EXPIRE")
	screentest.Click(t, a, "before release")
	screentest.WantSeen(t, a, "A never released")
	screentest.Click(t, a, "try again")
	screentest.WantSeen(t, a, "1 ▸before SETNX")
	screentest.Click(t, a, "(2)")
	screentest.WantSeen(t, a, "That did it")
}

func TestMove_placesInTheFigure(t *testing.T) {
	a := newcomer(t)
	for _, id := range lessons.Path() {
		for _, m := range catalog.MovesOf(a.Library, id) {
			a.Open(catalog.Link{Lesson: id, Variant: m.Name})
			screentest.Finish(a, a.Init())
			game := viewOf(a).Move
			figure, _, _ := strings.Cut(screentest.Seen(a), "\n ╭")
			for i, o := range game.Options {
				if i != game.Chosen && o.Baseline == game.Options[game.Chosen].Baseline && !strings.Contains(figure, fmt.Sprintf("(%d)", i+1)) {
					t.Errorf("option %d has no place:\n%s", i+1, figure)
				}
			}
			if game.HideCauses && strings.ContainsAny(figure, "▇▆◂") {
				t.Errorf("a gauge or a watch gives the answer away:\n%s", figure)
			}
			screentest.Press(a, "tab")
			if result, _, _ := strings.Cut(screentest.Seen(a), "\n ╭"); strings.Contains(figure+result, "…") {
				t.Errorf("a run does not fit the screen:\n%s\n%s", figure, result)
			}
			a.Pop()
		}
	}
}

// At every size, a move says its goal, its options and its result.
func TestMove_everySize(t *testing.T) {
	a := atMove(t, crashLesson)
	for _, size := range [][2]int{{40, 12}, {56, 16}, {60, 40}, {200, 50}} {
		screentest.Resize(a, size[0], size[1])
		for _, c := range []struct{ key, want string }{{"3", "survived"}, {"pgup", "Crash A once"}, {"left", "▸before EXPIRE"}} {
			screentest.Press(a, c.key)
			screentest.WantSeen(t, a, c.want)
			fits(t, 0, size, screentest.Seen(a))
		}
	}
}

type brokenMoves struct{ *library.Library }

func (brokenMoves) Play(context.Context, string, string) (*catalog.Game, error) {
	return nil, errors.New("no store")
}

func TestMove_failureDoesNotEndTheRoute(t *testing.T) {
	a := tui.NewApp(t.Context(), brokenMoves{library.New(nil)}, tui.Options{Lesson: crashLesson})
	screentest.Finish(a, a.Init())
	screentest.Resize(a, 80, 24)
	screentest.WantSeen(t, a, "Your move does not run: no store")
	if walkToEnd(t, a); !a.Progress.Lesson(crashLesson).Done {
		t.Error("the lesson is not done")
	}
}

func TestEnding_searchesTheFixThatItShows(t *testing.T) {
	const id = "redis/04-ttl-dilemma"
	a := atMove(t, id)
	walkToEnd(t, a)
	fix := lessons.RouteOf(id).Pair[1]
	if viewOf(a).Shown.Name == fix {
		t.Fatal("this test needs a route that goes on after its fix")
	}
	a.Update(screentest.KeyMsg("b"))
	screentest.WantSeen(t, a, "What breaks this run?")
	wantLeg(t, a, fix)
}

func TestMessages_beliefKeepsItsColour(t *testing.T) {
	a := atMove(t, crashLesson)
	screentest.Press(a, "n", "v", "G")
	for _, view := range []string{"picture", "messages"} {
		area, bars := a.Theme.Canvas(a.Width, a.Height).Area(), 0
		a.Top().Draw(area)
		for cell := range a.Width * a.Height {
			if text, look := area.At(cell%a.Width, cell/a.Width); text == "█" {
				if bars++; look.Role() == looks.Good {
					t.Fatalf("a belief is green in the %s:\n%s", view, screentest.Seen(a))
				}
			}
		}
		if bars == 0 {
			t.Errorf("no belief in the %s:\n%s", view, screentest.Seen(a))
		}
		screentest.Press(a, "d")
	}
}
