package runview

import (
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func TestStatus_subjects(t *testing.T) {
	h := trace.Header{Lock: tracetest.LockKey, Actors: []trace.Actor{{Name: "A", Role: trace.RoleClient}, {Name: "redis", Role: trace.RoleStore}}}
	for _, c := range []struct {
		event trace.Event
		want  string
	}{
		{trace.Event{Text: "UPDATE account SET balance = 70"}, "nobody asks for a lock here"},
		{trace.Event{Text: "BEGIN", Sessions: []trace.SessionChange{{Store: "redis", Name: "A", Actor: "A"}}}, "no row is locked"},
		{trace.Event{Text: "SET " + tracetest.LockKey + " A#1 NX", Reply: "(nil)"}, "nobody believes it holds the lock · store says: free"},
		{trace.Event{Text: "INCR", Holdings: []trace.Holding{{Store: "redis", Lock: tracetest.LockKey, Count: 2}}}, "store says: a count of 2"},
	} {
		tp := &tracetest.Tape{}
		c.event.Actor, c.event.Kind = "redis", trace.KindExec
		tp.Add(0, c.event)
		s := sceneAt(tp.Trace(h), 1)
		if got := s.status()[0].Text(); got != c.want {
			t.Errorf("%q: the line says %q, want %q", c.event.Text, got, c.want)
		}
	}
}

func TestStatus_shortFormsOnlyOmitWords(t *testing.T) {
	for _, step := range []int{0, 6, 12, 22, 29} {
		forms := sceneAt(tracetest.MisDelete("del-unlock"), step).status()
		long := strings.Fields(forms[0].Text())
		for _, form := range forms[1:] {
			for _, word := range strings.Fields(strings.Replace(form.Text(), "store:", "store says:", 1)) {
				if !slices.Contains(long, word) {
					t.Errorf("step %d: %q is not in %q", step, word, long)
				}
			}
		}
	}
}
