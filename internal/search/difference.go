package search

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Difference returns the first event of Trace and of Neighbour at which the two runs take
// different courses. An event is nil if its run has ended by then; both are nil without a
// neighbour, or if the runs differ in their times alone.
//
// It compares who owns the lock, who believes so, and how steps and writes end. Times and
// messages would differ long before anything that matters does.
func (f *Finding) Difference() (broken, harmless *trace.Event) {
	if f.Neighbour == nil {
		return nil, nil
	}
	a, b := course(f.Trace), course(f.Neighbour)
	for i := 0; i < min(len(a), len(b)); i++ {
		if a[i].turn != b[i].turn {
			return a[i].event, b[i].event
		}
	}
	return nil, nil
}

// turn is the part of an event that Difference compares.
type turn struct {
	what, who, outcome string
}

type milestone struct {
	turn
	event *trace.Event
}

// course returns the milestones of a run. The last one is its end, without an event.
func course(t *trace.Trace) []milestone {
	var out []milestone
	for e := range events(t) {
		switch {
		case len(e.Violations) > 0:
			out = append(out, milestone{turn{"violation", e.Actor, e.Violations[0].Invariant}, e})
		case len(e.Truths) > 0:
			out = append(out, milestone{turn{"owner", e.Truths[0].Owner, e.Truths[0].Lock}, e})
		case e.Write != nil && e.Write.Accepted:
			out = append(out, milestone{turn{"write", e.Peer, e.Write.Name}, e})
		case e.Kind == trace.KindReturn && e.Outcome != "" && (e.Outcome != "ok" || len(e.Beliefs) > 0):
			out = append(out, milestone{turn{"step", e.Actor, e.Outcome}, e})
		case slices.ContainsFunc(e.Beliefs, func(b trace.Belief) bool { return !b.Holds }):
			out = append(out, milestone{turn{"belief", cmp.Or(e.Beliefs[0].Actor, e.Actor), ""}, e})
		}
	}
	return append(out, milestone{})
}
