package player

import (
	"strings"
	"testing"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/player/display"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestStepTime_growsSlowly(t *testing.T) {
	step, second, hour := display.StepTime(tracetest.Milli, 1), display.StepTime(1000*tracetest.Milli, 1), display.StepTime(3600*1000*tracetest.Milli, 1)
	if step >= second || second >= hour {
		t.Errorf("pauses do not grow: %v, %v, %v", step, second, hour)
	}
	if step < 300*time.Millisecond || hour > 3*time.Second {
		t.Errorf("too short or too long to follow: %v, %v", step, hour)
	}
	if got, want := display.StepTime(tracetest.Milli, 2), step/2; (got - want).Abs() > time.Microsecond {
		t.Errorf("twice the speed: got %v, want %v", got, want)
	}
}

func TestPlayback_wholeRun(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
		began := time.Now()
		steps := play(a, "P")
		if steps != 41 || !playerOf(a).cursor.AtEnd() || playerOf(a).display.Playback() != nil {
			t.Errorf("played %d steps, playing: %v", steps, playerOf(a).display.Playback() != nil)
		}
		if d := time.Since(began); d < 15*time.Second || d > 40*time.Second {
			t.Errorf("40 steps took %v", d)
		}
		steps = play(a, "P")
		if steps != 41 {
			t.Errorf("played %d steps from the beginning again", steps)
		}
	})
}

// play presses a key and follows the ticks until they end. It returns their
// number.
func play(a *screen.App, key string) int {
	_, cmd := a.Update(screentest.KeyMsg(key))
	n := 0
	for cmd != nil {
		_, cmd = a.Update(cmd())
		n++
	}
	return n
}

func TestPlayback_staleTick(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "P")
	old := playerOf(a).display.Playback()
	screentest.WantSeen(t, a, "▶ 1×")
	screentest.Press(a, "P", "P") // paused and begun again while the old tick was under way
	a.Update(old)
	wantStep(t, a, 0)
	a.Update(playerOf(a).display.Playback())
	wantStep(t, a, 1)
	screentest.Press(a, "P")
	a.Update(playerOf(a).display.Playback())
	wantStep(t, a, 1)
}

func TestPlayback_tickAfterLeaving(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "P")
	tick := playerOf(a).display.Playback()
	screentest.Press(a, "q")
	var cmd tea.Cmd
	_, cmd = a.Update(tick)
	if cmd != nil {
		t.Error("a tick is answered by another one though nothing plays")
	}
	screentest.Press(a, "enter", "P") // another player plays
	screentest.WantSeen(t, a, "▶ 1×")
	a.Update(tick)
	wantStep(t, a, 0)
}

func TestChangeSpeed_bounds(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "+")
	screentest.WantSeen(t, a, "playing speed 2×")
	screentest.Press(a, strings.Fields("+ + + + + +")...)
	screentest.WantSeen(t, a, "playing speed 16×")
	screentest.Press(a, strings.Fields("- - - - - - - - -")...)
	screentest.WantSeen(t, a, "playing speed 0.25×")
}

func TestPlayback_pauseOnLastStep(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
		screentest.Press(a, "3", "9", "G", "P")
		a.Update(playerOf(a).display.Playback())
		screentest.Press(a, "P")
		wantStep(t, a, 40)
		if steps := play(a, "P"); steps != 1 || !playerOf(a).cursor.AtEnd() {
			t.Errorf("after %d steps the cursor is on %d, want the summary after 1", steps, playerOf(a).cursor.Step())
		}
	})
}
