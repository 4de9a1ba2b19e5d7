package timeline

import (
	"testing"

	"github.com/lockstep-sim/lockstep/internal/model/timeline/tracetest"
)

func TestLeg_kinds(t *testing.T) {
	tl := New(tracetest.LongPause())
	for _, c := range []struct {
		name string
		step int
		want Leg
	}{
		{"a request", 2, Leg{Arrives: 3}},
		{"an execution", 3, Leg{Arrives: 4, Left: 2}},
		{"an answer has arrived", 4, Leg{Left: 3}},
		{"a request is lost", 18, Leg{Arrives: 19, Lost: true}},
		{"a request is still under way at the end", 27, Leg{}},
		{"no message", 5, Leg{}},
	} {
		if got := tl.Leg(c.step); got != c.want {
			t.Errorf("%s (step %d): got %+v, want %+v", c.name, c.step, got, c.want)
		}
	}
}

func TestUnderWay_lateReply(t *testing.T) {
	tl := New(tracetest.Late())
	for step, want := range map[int]int64{1: 0, 2: tracetest.Milli, 3: 3000 * tracetest.Milli} {
		if got := tl.UnderWay(step); got != want {
			t.Errorf("step %d: under way for %d ns, want %d", step, got, want)
		}
	}
}
