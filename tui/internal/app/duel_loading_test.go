package app_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

type brokenActivities struct{ catalog.Library }

func (brokenActivities) Activities(context.Context, string) (*catalog.Activities, error) {
	return nil, errors.New("no store")
}

func TestDuel_failureDoesNotEndTheRoute(t *testing.T) {
	lib := extras.Content(nil)
	lib.Library = brokenActivities{lib.Library}
	a := app.NewApp(t.Context(), lib, tui.Options{Lesson: delLesson})
	screentest.Finish(a, a.Init())
	screentest.Resize(a, 80, 24)
	screentest.WantSeen(t, a, "Only the narrated variants run: no store")
	walkToEnd(t, a)
	if !a.Progress.Lesson(delLesson).Done {
		t.Error("the lesson is not done")
	}
}

func TestDuel_keysWhileLoading(t *testing.T) {
	for _, key := range []string{"v", "V", "2", "h", "enter"} {
		a := newcomer(t)
		a.Open(catalog.Link{Lesson: delLesson, Variant: catalog.PatchPhase})
		_, activities := a.Update(firstResult(a.Init()))
		screentest.Press(a, key)
		screentest.Finish(a, activities)
		wantPhase(t, a, catalog.PatchPhase)
		if a.Count != 0 || a.Notice != "" {
			t.Errorf("%s leaves the count %d and the notice %q", key, a.Count, a.Notice)
		}
	}
}

// firstResult runs only the first command of a batch.
func firstResult(cmd tea.Cmd) tea.Msg {
	msg := cmd()
	if batch, ok := msg.(tea.BatchMsg); ok {
		return firstResult(batch[0])
	}
	return msg
}

func TestDuel_preparesRoundsAhead(t *testing.T) {
	a := newcomer(t)
	a.Open(catalog.Link{Lesson: dialLesson, Variant: catalog.PatchPhase})
	_, activities := a.Update(firstResult(a.Init()))
	_, ahead := a.Update(firstResult(activities))
	screentest.Press(a, "tab")
	for !strings.Contains(viewOf(a).Enter[0], "the fix") {
		screentest.Press(a, "enter")
	}
	_, awaited := a.Update(screentest.KeyMsg("enter"))
	screentest.WantSeen(t, a, "loading…")
	screentest.Press(a, "enter")

	var background sync.WaitGroup
	background.Go(func() { firstResult(ahead) })
	screentest.Finish(a, awaited)
	frame, b := screentest.Seen(a), viewOf(a).DuelRun
	if b == nil || viewOf(a).Step != b.Result().Stops[0] {
		t.Fatalf("want the next run's first stop:\n%s", frame)
	}
	background.Wait()
	for name := range b.Rounds {
		if !b.Ready(name) {
			t.Errorf("%s is not prepared", name)
		}
	}
}
