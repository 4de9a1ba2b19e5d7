package tui_test

import (
	"context"
	"errors"
	"testing"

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

// inLesson opens a lesson as its entry in the list does.
func inLesson(t *testing.T, id string) *screen.App {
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

type brokenMaterial struct{ *library.Library }

func (brokenMaterial) Material(context.Context, string) (*catalog.Material, error) {
	return nil, errors.New("no store")
}

func TestDuel_failureDoesNotEndTheRoute(t *testing.T) {
	a := tui.NewApp(t.Context(), brokenMaterial{library.New(nil)}, tui.Options{Lesson: crashLesson})
	screentest.Finish(a, a.Init())
	screentest.Resize(a, 80, 24)
	screentest.WantSeen(t, a, "Only the narrated variants run: no store")
	if walkToEnd(t, a); !a.Progress.Lesson(crashLesson).Done {
		t.Error("the lesson is not done")
	}
}

func TestEnding_searchesTheFixThatItShows(t *testing.T) {
	const id = "redis/04-ttl-dilemma"
	a := inLesson(t, id)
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
	a := inLesson(t, crashLesson)
	screentest.Press(a, "v", "v", "G")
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
