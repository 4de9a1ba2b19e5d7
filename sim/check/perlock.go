package check

import (
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// perLock applies an invariant of one lock to every lock of the run.
func perLock(f func(Setup) Invariant) func(Setup) Invariant {
	return func(s Setup) Invariant {
		if len(s.More) == 0 {
			return f(s)
		}
		g := &group{}
		for _, l := range append([]string{s.Lock}, s.More...) {
			one := s
			one.Lock = l
			g.members = append(g.members, f(one))
		}
		if slices.ContainsFunc(g.members, func(i Invariant) bool { _, ok := i.(Timed); return ok }) {
			return timedGroup{g}
		}
		return g
	}
}

// group is the same invariant for several locks.
type group struct {
	explained
	members []Invariant
}

func (g *group) Name() string { return g.members[0].Name() }

func (g *group) Check(w *trace.World, e *trace.Event) string {
	return g.combine(func(i Invariant) string { return i.Check(w, e) })
}

func (g *group) Finish(w *trace.World, orderly bool) string {
	return g.combine(func(i Invariant) string { return i.Finish(w, orderly) })
}

// combine joins the reasons of all members.
func (g *group) combine(f func(Invariant) string) string {
	var reasons []trace.Fact
	for _, i := range g.members {
		if reason := f(i); reason != "" {
			reasons = append(reasons, Violation(i, reason).Fact.Or(reason))
		}
	}
	return g.because(trace.Clauses(reasons))
}

// timedGroup is a group of timed invariants.
type timedGroup struct{ *group }

func (g timedGroup) Bound() time.Duration { return g.members[0].(Timed).Bound() }

func (g timedGroup) Overdue(w *trace.World, now int64) string {
	return g.combine(func(i Invariant) string { return i.(Timed).Overdue(w, now) })
}
