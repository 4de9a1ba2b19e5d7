package app_test

import (
	"errors"
	"testing"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
	"github.com/lockstep-sim/lockstep/tui/tuitest"
)

func TestFrame_matchesProgram(t *testing.T) {
	a := app.NewColoredApp(t.Context(), screentest.Only(&screentest.Fixtures{}), tui.Options{Lesson: tracetest.MisDeleteID})
	screentest.Finish(a, a.Init())
	screentest.Resize(a, 100, 30)
	screentest.Press(a, "2", "2", "l")
	got, err := tuitest.Frame(t.Context(), screentest.Only(&screentest.Fixtures{}), tui.Options{Lesson: tracetest.MisDeleteID}, 100, 30, 22)
	if err != nil || got != a.View().Content {
		t.Errorf("error %v, or another screen:\n%s", err, got)
	}
	screentest.Press(a, "G")
	got, _ = tuitest.Frame(t.Context(), screentest.Only(&screentest.Fixtures{}), tui.Options{Lesson: tracetest.MisDeleteID}, 100, 30, -1)
	if got != a.View().Content {
		t.Error("step -1 is not the end")
	}
	if _, err := tuitest.Frame(t.Context(), screentest.Only(&screentest.Fixtures{}), tui.Options{Lesson: "redis/09-failover"}, 100, 30, 0); !errors.Is(err, screentest.ErrOpen) {
		t.Errorf("a lesson that cannot be opened: got %v", err)
	}
}
