package app_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func wantUnseen(t *testing.T, a *screen.App, text string) {
	t.Helper()
	if seen := screentest.Seen(a); strings.Contains(seen, text) {
		t.Errorf("the screen shows %q:\n%s", text, seen)
	}
}

func TestPatches_standBelowTheBrokenRun(t *testing.T) {
	sweep.Wide(t)
	a := newcomer(t)
	for _, id := range syllabus.Path() {
		if !slices.Contains(phaseNames(a, id), catalog.PatchPhase) {
			continue
		}
		atPhase(a, id, catalog.PatchPhase)
		for range 2 { // in both languages
			v := viewOf(a)
			if !v.ShowsFigure() || !v.StaticScreen.Result().Breaks {
				t.Errorf("want the picture of a broken run:\n%s", screentest.Seen(a))
			}
			for _, patch := range v.StaticScreen.Patches {
				screentest.WantSeen(t, a, patch.Label.In(a.Lang))
			}
			screentest.Press(a, "L")
		}
	}

	a, d := atGuess(t)
	screentest.Press(a, "G", "enter", "n")
	if got, want := viewOf(a).StaticScreen.Position, len(d.Attack().Values)-1; got != want {
		t.Errorf("the picture shows position %d, want the learner's, %d", got, want)
	}
}
