package timeline

import (
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/model/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func TestNextStop_marksAndViolations(t *testing.T) {
	line := New(tracetest.MisDelete("del-unlock"))
	if m := line.MarksAt(0); len(m) != 0 {
		t.Errorf("before the first step: %v", m)
	}
	if m := line.MarksAt(15); len(m) != 1 || m[0].Name != "a-expires" {
		t.Errorf("at step 15: %v", m)
	}
	if !line.Marked(12) || line.Marked(13) {
		t.Error("the mark a-expires is on step 12 and on no other")
	}
	for _, c := range []struct{ step, direction, want int }{{0, 1, 2}, {2, 1, 12}, {12, -1, 2}, {2, -1, -1}, {40, 1, -1},
		{21, 1, 22}, {26, 1, 29}, {41, -1, 29}} {
		if got := line.NextStop(c.step, c.direction); got != c.want {
			t.Errorf("from %d by %d: got %d, want %d", c.step, c.direction, got, c.want)
		}
	}
}

func TestStops_onePartingBetweenMarks(t *testing.T) {
	h := trace.Header{Lock: tracetest.LockKey, Actors: tracetest.ActorsOf("redis", "A")}
	r := &tracetest.Tape{}
	for i := range int64(10) { // A repeatedly believes in a free lock
		r.Add(i, trace.Event{Actor: "A", Kind: trace.KindNote, Beliefs: []trace.Belief{{Actor: "A", Lock: tracetest.LockKey, Holds: true}},
			Truths: []trace.Truth{{Lock: tracetest.LockKey}}})
		r.Add(i, trace.Event{Actor: "A", Kind: trace.KindNote, Beliefs: []trace.Belief{{Actor: "A", Lock: tracetest.LockKey}}})
	}
	line := New(r.Trace(h, trace.Mark{At: 5 * tracetest.Milli}))
	if want := []int{1, 12, 13}; !slices.Equal(line.Stops, want) {
		t.Errorf("got %v, want %v", line.Stops, want)
	}
}

func TestStops_runWithoutMarks(t *testing.T) {
	h := trace.Header{Lock: tracetest.LockKey, Actors: tracetest.ActorsOf("redis", "A")}
	holds := []trace.Belief{{Actor: "A", Lock: tracetest.LockKey, Holds: true}}
	r := &tracetest.Tape{}
	r.Add(0, trace.Event{Actor: "A", Kind: trace.KindCall})
	r.Add(1, trace.Event{Actor: "A", Kind: trace.KindReturn, Beliefs: holds})
	r.Add(2, trace.Event{Actor: "A", Kind: trace.KindReceive, Beliefs: holds}) // a renewal
	r.Add(3, trace.Event{Actor: "A", Kind: trace.KindFault, State: trace.StateCrashed})
	r.Add(4, trace.Event{Actor: "redis", Kind: trace.KindNote})
	if got, want := New(r.Trace(h)).Stops, []int{2, 4}; !slices.Equal(got, want) {
		t.Errorf("got %v, want the grant and the crash, %v", got, want)
	}
}

func TestMarksAt_sharedStep(t *testing.T) {
	tr := trace.New(trace.Header{}, []trace.Event{{Step: 1, At: 5}}, []trace.Mark{{Name: "a", At: 3}, {Name: "b", At: 4}})
	if m := New(tr).MarksAt(1); len(m) != 2 {
		t.Errorf("got %v", m)
	}
}
