package page

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
)

// A has the lock from 2 ms on, for 300 ms. B works from 303 ms on.
func TestNewSlider_verdictsFitTheRuns(t *testing.T) {
	s, err := newSlider(t.Context(), library.New(nil))
	if err != nil {
		t.Fatal(err)
	}
	if first, rest := s.Positions[0].Runs[0], s.Positions[s.Start].Runs[0]; first.Release.Tone != scene.ToneGood || rest.Release.Tone != scene.ToneWrong {
		t.Errorf("the animation leads from %v to %v, want from safe to broken", first.Verdict, rest.Verdict)
	}
	for _, p := range s.Positions {
		work, _ := time.ParseDuration(strings.ReplaceAll(p.Value, " ", ""))
		ms := work.Milliseconds()
		const inTime = "released: ✓ A releases in time. B gets the lock next, and C is refused."
		want := [2]string{inTime, inTime}
		if ms >= 300 {
			want[0] = "DEL: ✗ A deletes B's lock. C walks in while B is still at work."
			want[1] = "refused: ✓ Redis refuses A's release: B keeps its lock."
		}
		if ms > 300 {
			want[1] += fmt.Sprintf(" But A and B still work at once, for %d ms.", ms+2-303)
		}
		for i, run := range p.Runs {
			got := run.Release.Text.En + ":"
			for _, part := range run.Verdict {
				got += " " + part.Text.En
			}
			if got != want[i] || run.At != float64(ms+3) {
				t.Errorf("%s, %s: %q at %v ms, want %q", p.Value, sliderVariants[i], got, run.At, want[i])
			}
			if steps := run.Figure.Steps.At; steps[len(steps)-1] < 451 {
				t.Errorf("%s, %s: the figure ends before C tries", p.Value, sliderVariants[i])
			}
		}
	}
}
