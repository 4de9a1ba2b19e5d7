package search

import (
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// witnessName is that of the client which a story gets to turn a false belief into two believers.
const witnessName = "W"

// witness returns a further story if a client believes in a lock that nobody owns, and no known
// limit would excuse that. Whether such a run breaks an invariant must not depend on the luck
// that another client asks just then.
func (w *Workload) witness(o Outcome) []trial {
	clients := o.Story.Base.Scenario.Clients
	if w.tested == "" || w.can.opaque || !o.judged() || clients[len(clients)-1].Name.Text == witnessName {
		return nil
	}
	if o.fails("mutual-exclusion") {
		return nil
	}
	header, calm := o.Trace.Header(), o.calm()
	world := header.Start()
	for step := 1; step < o.Trace.Len(); step++ {
		e := o.Trace.Event(step)
		world.Apply(e)
		believers := world.Believers(o.lock())
		at := time.Duration(e.At).Truncate(time.Millisecond) + time.Millisecond
		hasRoom := time.Duration(o.Trace.Event(step+1).At) > at+briefDelay
		if len(believers) != 1 || world.Truth[o.lock()].Owner != "" || !hasRoom {
			continue
		}
		v := trace.StepViolation{Step: step, At: e.At, Violation: trace.Violation{Invariant: "mutual-exclusion"}}
		down := at+briefDelay < calm && slices.ContainsFunc(world.Actors, isDownStore)
		switch {
		case down && o.neverGranted(v) != "": // a second client must fail in the same way
			asked := o.attempt(believers[0], step)
			return o.withWitness(asked.Act().Verb, time.Duration(asked.At))
		case down:
		case o.limitOf(v) == "", w.can.tellsLoss && o.believesOn(believers[0], step):
			return o.withWitness("try", at)
		}
	}
	return nil
}

func isDownStore(a trace.ActorView) bool { return a.Role == trace.RoleStore && a.Gone() }

func (o Outcome) withWitness(verb string, at time.Duration) []trial {
	witness := script.Client{Name: script.Word{Text: witnessName}, Steps: []script.Step{
		{At: &script.Value{Text: trace.Instant(int64(at))}, Verb: script.Word{Text: verb}},
		{Verb: script.Word{Text: "work"}, Args: []script.Value{{Text: "$work"}}},
		{Verb: script.Word{Text: "release"}},
	}}
	st := rewritten(o.Story, func(sc *script.Scenario) { sc.Clients = append(slices.Clone(sc.Clients), witness) })
	return []trial{trialOf(st)}
}
