package search

import (
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/check"
	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Limit is a way in which even a correct lock breaks an invariant.
type Limit string

// The known limits.
const (
	// PausedHolder cannot notice that its lease has ended.
	PausedHolder Limit = "paused-holder"
	// Unfenced work goes on, or a write arrives, after the lease has ended.
	Unfenced Limit = "unfenced"
	// Revoked means that the store ends a grant early, and the holder learns of it later.
	Revoked Limit = "revoked"
	// LostState means that the store forgets a grant or its token counter.
	LostState Limit = "lost-state"
	// Outage means that recovering from the faults can take longer than the bound.
	Outage Limit = "outage"
	// Unreplicated means that a replica takes over without the latest grants.
	Unreplicated Limit = "unreplicated"
	// LostLease means that a fault costs a working holder its lease.
	LostLease Limit = "lost-lease"
)

// limitsByHarm lists the known limits, the most harmful first. A failover leads,
// because it needs no slow client and only a scenario with replicas can show it.
var limitsByHarm = []Limit{Unreplicated, Unfenced, PausedHolder, Revoked, LostState, Outage, LostLease}

// LimitNames returns the names of the known limits.
func LimitNames() []string {
	var out []string
	for _, l := range limitsByHarm {
		out = append(out, string(l))
	}
	return out
}

// Limit returns the known limit that explains why the run broke an invariant, or "" if
// none does. The run must have broken it.
func (o Outcome) Limit(invariant string) Limit {
	v := o.violation(invariant)
	info, _ := check.Find(invariant)
	if slices.Contains(liveness, invariant) {
		return o.outage(invariant)
	}
	acts := info.Topic == check.Data || invariant == "one-at-work"
	overlap := acts || info.Topic == check.Beliefs
	world := o.Trace.At(v.Step)
	forgets := overlap || invariant == "tokens-grow" || invariant == "no-false-renewal"
	switch {
	case invariant == "no-lost-lease":
		return LostLease
	case forgets && o.suffered(v, story.Wipe, story.Restore):
		return LostState
	case forgets && o.suffered(v, story.Failover):
		return Unreplicated
	case invariant == "no-stale-write" && o.fenced(), !overlap:
		return ""
	case acts && o.lostGrant(v):
		return Unfenced
	case slices.ContainsFunc(world.Actors, pausedHolder):
		return PausedHolder
	case o.suffered(v, story.Expire, story.StoreClock), o.onRows() && o.suffered(v, story.Break, story.Restart):
		return Revoked
	}
	return ""
}

// liveness lists the invariants that break when something takes longer than the bound.
var liveness = []string{"eventual-release", "no-forgotten-waiter", "no-orphan", "no-long-wait", "no-lost-permit"}

func pausedHolder(a trace.ActorView) bool { return a.State == trace.StatePaused && len(a.Beliefs) > 0 }

// suffered reports whether a deviation of one of the classes began before the violation.
func (o Outcome) suffered(v trace.StepViolation, classes ...story.Class) bool {
	return slices.ContainsFunc(o.Story.Deviations, func(d story.Deviation) bool {
		return slices.Contains(classes, d.Class) && int64(d.At) <= v.At
	})
}

func (o Outcome) fenced() bool {
	resource := paramsOf(o.Story.Base)["resource"]
	return resource == "fenced" || resource == "fenced-by-grant"
}

// onRows reports whether the lock ends with its connection.
func (o Outcome) onRows() bool {
	reference := ReferenceOf(paramsOf(o.Story.Base)["kind"])
	return reference == "rowlock" || reference == "sessionlock"
}

// lostGrant reports whether the store had ended a grant before the violation, without
// being asked to by a client that was done with it.
func (o Outcome) lostGrant(v trace.StepViolation) bool {
	header := o.Trace.Header()
	world := header.Start()
	for step := 1; step <= v.Step; step++ {
		e := o.Trace.Event(step)
		for _, t := range e.Truths {
			if owner := world.Truth[t.Lock].Owner; owner != "" && owner != t.Owner && e.Kind != trace.KindExec {
				return true
			}
		}
		if e.Kind == trace.KindBelief && slices.ContainsFunc(e.Beliefs, func(b trace.Belief) bool { return !b.Holds }) {
			return true
		}
		world.Apply(e)
	}
	return false
}

// outage returns Outage if the faults, and a lease after each, add up to the bound.
func (o Outcome) outage(invariant string) Limit {
	sc := scaleOf(o.Story.Base)
	var total time.Duration
	for _, d := range o.Story.Deviations {
		switch d.Class {
		case story.Shift, story.GiveUp, story.ClientClock:
			continue
		case story.Partition: // TCP's back-off can double it
			total += 2 * d.Length
		case story.Delay, story.Pause, story.Restart, story.Wipe:
			total += d.Length
		case story.Failover:
			total += sc.downAfter
		case story.Restore: // it can bring back the grant of a holder that left that long ago
			if invariant == "eventual-release" {
				total += d.Length
			}
		}
		total += sc.ttl + sc.linger
	}
	if total >= sc.bound {
		return Outage
	}
	return ""
}

// aboutSafety reports whether an invariant guards beliefs or data.
func aboutSafety(invariant string) bool {
	info, _ := check.Find(invariant)
	return info.Topic != check.Lock
}
