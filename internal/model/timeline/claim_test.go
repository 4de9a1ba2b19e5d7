package timeline

import (
	"testing"

	"github.com/lockstep-sim/lockstep/internal/model/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func TestAgrees_grants(t *testing.T) {
	for _, c := range []struct {
		name         string
		owner, grant string
		in           string // who owns it in the store
		want         bool
	}{
		{"the same grant", "A#1", "A#1", "A", true},
		{"an earlier grant", "A#1", "A#2", "A", false},
		{"somebody else's", "A#1", "B#1", "B", false},
		{"nobody's", "A#1", "", "", false},
		{"re-entry under the client's name", "A", "A#1", "A", true},
		{"a store that knows no grants", "A#1", "", "A", true},
	} {
		b := trace.Belief{Actor: "A", Holds: true, Owner: c.owner}
		if got := agrees(b, trace.Truth{Owner: c.in, Grant: c.grant}); got != c.want {
			t.Errorf("%s: got %v", c.name, got)
		}
	}
}

func TestState_claimOnFreeLock(t *testing.T) {
	tape := &tracetest.Tape{}
	grant := []trace.Belief{{Actor: "A", Lock: "k", Holds: true, Owner: "A#1"}}
	tape.Add(1, trace.Event{Actor: "A", Kind: trace.KindBelief, Text: "x", Beliefs: grant})
	tape.Add(2, trace.Event{Actor: "redis", Kind: trace.KindNote, Text: "x", Truths: []trace.Truth{{Lock: "k", Owner: "B"}}})
	line := New(tape.Trace(trace.Header{Lock: "k", Actors: tracetest.ActorsOf("redis", "A", "B")}))
	if got := line.State(1, 1).Claim; got != ClaimDenied {
		t.Errorf("claim %v before the store has named anybody, want doubts", got)
	}
}

func TestState_claims(t *testing.T) {
	broken, pause := New(tracetest.MisDelete("del-unlock")), New(tracetest.LongPause())
	const a, b, c = 0, 1, 2
	for _, want := range []struct {
		name  string
		line  *Timeline
		step  int
		actor int
		claim Claim
	}{
		{"A has asked", broken, 2, a, ClaimNone},
		{"granted, but not told", broken, 3, a, ClaimNone},
		{"answered, but not told by its own code", broken, 4, a, ClaimNone},
		{"told", broken, 5, a, ClaimHolds},
		{"its lease is over, it works", broken, 12, a, ClaimWorks},
		{"it releases", broken, 20, a, ClaimNone},
		{"B's lock is deleted", broken, 22, b, ClaimDenied},
		{"C holds it", broken, 29, c, ClaimHolds},
		{"A sleeps, its lease lasts", pause, 7, a, ClaimHolds},
		{"A sleeps, its lease is over", pause, 8, a, ClaimDenied},
		{"A wakes up and learns it", pause, 21, a, ClaimWorks},
		{"B has crashed", pause, 26, b, ClaimNone},
	} {
		if got := want.line.State(want.step, want.actor).Claim; got != want.claim {
			t.Errorf("%s (step %d): got %d, want %d", want.name, want.step, got, want.claim)
		}
	}
}

func TestState_downServerDeniesNothing(t *testing.T) {
	for _, c := range []struct {
		name  string
		steps []trace.Event
		want  []Claim // of A, from the first step on
	}{
		{"back with nothing", []trace.Event{
			tracetest.Thinks(tracetest.Owned(tracetest.Has("n1", "A#1", "A"), "A", "A#1")), tracetest.Has("n2", "A#1", "A"),
			tracetest.Owned(tracetest.Is("n2", trace.StateCrashed), "", ""), tracetest.Is("n2", trace.StateRunning),
		}, []Claim{ClaimHolds, ClaimHolds, ClaimHolds, ClaimDenied}},
		{"too few are left", []trace.Event{
			tracetest.Thinks(tracetest.Owned(tracetest.Has("n1", "B#1", "B"), "B", "B#1")), tracetest.Has("n2", "B#1", "B"), tracetest.Is("n3", trace.StateCrashed),
		}, []Claim{ClaimDenied, ClaimDenied, ClaimDenied}},
	} {
		line := New(tracetest.Servers([]string{"n1", "n2", "n3"}, nil, c.steps...))
		for i, want := range c.want {
			if got := line.State(i+1, 3).Claim; got != want {
				t.Errorf("%s, step %d: claim %v, want %v", c.name, i+1, got, want)
			}
		}
	}
}

func TestPartedAt_firstStep(t *testing.T) {
	line := New(tracetest.MisDelete("del-unlock"))
	for step, want := range map[int]int{11: 0, 12: 12, 16: 12, 20: 0, 22: 22, 30: 22, 40: 0} {
		if got := line.PartedAt(step); got != want {
			t.Errorf("step %d: parted at %d, want %d", step, got, want)
		}
	}
}

func TestLease_asClientCounts(t *testing.T) {
	line := New(tracetest.MisDelete("del-unlock"))
	if span, ok := line.Lease(6, 0); !ok || span.From != 2*tracetest.Milli || span.Until != 300*tracetest.Milli {
		t.Errorf("A after its grant: %+v, %v", span, ok)
	}
	for _, step := range []int{3, 12} {
		if span, ok := line.Lease(step, 0); ok {
			t.Errorf("A at step %d: %+v, want none", step, span)
		}
	}
}
