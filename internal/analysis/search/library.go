package search

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/sim/ownlock"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/story"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// libraryOf returns nil unless the lock is an unmodified library.
func libraryOf(s runner.Settings) *ownlock.Library {
	if s.Lock == nil {
		return nil
	}
	return s.Lock.Library
}

func (s Subject) isLibrary() bool { return libraryOf(s.Settings) != nil }

// leavesOut reports whether a workload would say nothing about the subject. A library has no
// tokens, its driver chooses its keys, and a lease that a fault costs it is not held against it.
func (s Subject) leavesOut(workload string) bool {
	l := libraryOf(s.Settings)
	if l == nil {
		return workload == s.omissions().without || slices.Contains([]string{longWait, twice, overrun}, workload)
	}
	if workload == overrun {
		return l.Renews || l.Opaque
	}
	needsRenewal := slices.Contains([]string{"long-work", longWait, twice}, workload)
	return slices.Contains([]string{fenced, "unfenced", "two-keys", "old-queue", renewals}, workload) || needsRenewal && !l.Renews
}

// canJudge reports whether an invariant of the workloads says anything about the subject.
func (s Subject) canJudge(invariant string) bool {
	switch l := libraryOf(s.Settings); {
	case l != nil && l.Opaque:
		return invariant == "mutual-exclusion" || invariant == "no-lost-lease"
	case l != nil && l.Endless:
		return !slices.Contains(liveness, invariant)
	}
	return true
}

// unnoticed reports whether a library's holder has lost its lease for a good reason, and was told
// no deadline. A lease that is renewed must get over faults that last less than a third of the TTL.
func (o Outcome) unnoticed(v trace.StepViolation) bool {
	l := libraryOf(o.Story.Base)
	if l == nil {
		return false
	}
	unaware := func(a trace.ActorView) bool {
		if !slices.ContainsFunc(a.Beliefs, func(b trace.Belief) bool { return b.Until == 0 }) || !o.leaseEnded(a.Name, v) {
			return false
		}
		fixed := !l.Renews || o.grant(a.Name, v.Step).Act().Options["lease"] != ""
		return fixed || 3*silence(o.Story, "") >= scaleOf(o.Story.Base).ttl && !o.askedAfterPause(a.Name, v)
	}
	return slices.ContainsFunc(o.Trace.At(v.Step).Actors, unaware)
}

// askedAfterPause reports whether the story's only fault is a pause that was over when a holder asked for the lock.
func (o Outcome) askedAfterPause(client string, v trace.StepViolation) bool {
	resumed := firstEvent(o.Trace, func(e *trace.Event) bool { return e.Kind == trace.KindResume })
	asked := firstEvent(o.Trace, func(e *trace.Event) bool {
		return resumed != nil && e.Step > resumed.Step && e.Actor == client && e.Kind == trace.KindCall && e.Act().Verb == "acquire"
	})
	return len(o.Story.Deviations) == 1 && asked != nil && asked.Step < v.Step
}

// leaseEnded reports whether a holder's lease has run out by the time of a violation. Where no key
// shows that, half the TTL must have passed, because the TTL is known only roughly.
func (o Outcome) leaseEnded(client string, v trace.StepViolation) bool {
	l := libraryOf(o.Story.Base)
	if !l.Opaque {
		return o.storeEnded(client, v.Step)
	}
	age := time.Duration(v.At-o.grant(client, v.Step).At) + silence(o.Story, client)
	return !l.Endless && 2*age >= scaleOf(o.Story.Base).ttl
}

// compareLibrary is like compareLimit for a library, which answers only for what it offers:
// to report a loss in time, and to renew a lease that no fault strikes.
func (j *referenceJudge) compareLibrary(ctx context.Context, n *Suspect) (runs int) {
	if !n.untold.IsZero() { // the reference's holder knows its deadline
		return 1
	}
	if libraryOf(n.Story.Base).Renews && n.limit == LostLease && n.faultless() {
		if same := Play(ctx, j.subject.onReference(n.Story)); same.judged() && !same.Breaks(n.Invariant) {
			return 1
		}
	}
	return 0
}

// grant returns the end of a holder's latest attempt up to a step.
func (o Outcome) grant(client string, step int) *trace.Event {
	for ; step > 1; step-- {
		if e := o.Trace.Event(step); e.Actor == client && e.Kind == trace.KindReturn && (e.Act().Verb == "acquire" || e.Act().Verb == "try") {
			break
		}
	}
	return o.Trace.Event(step)
}

// tellsDeadline reports whether a holder in the run knows when its lease ends.
func tellsDeadline(t *trace.Trace) bool {
	hasDeadline := func(b trace.Belief) bool { return b.Until != 0 }
	return firstEvent(t, func(e *trace.Event) bool { return slices.ContainsFunc(e.Beliefs, hasDeadline) }) != nil
}

// storeEnded reports whether the client's latest grant up to a step has ended without a request.
func (o Outcome) storeEnded(client string, step int) (ended bool) {
	owners := map[string]string{}
	for i := 1; i <= step; i++ {
		e := o.Trace.Event(i)
		for _, t := range e.Truths {
			if t.Owner == client || owners[t.Lock] == client {
				ended = t.Owner != client && e.Kind != trace.KindExec
			}
			owners[t.Lock] = t.Owner
		}
	}
	return ended
}

// silence returns how long a story's faults can keep a client, or for "" any client, from hearing the store.
func silence(st story.Story, client string) (total time.Duration) {
	for _, d := range st.Deviations {
		if client != "" && d.Actor != client && d.Class != story.Restart {
			continue
		}
		switch d.Class {
		case story.Partition: // TCP's back-off can double it
			total += 2 * d.Length
		case story.Delay, story.Pause, story.Restart:
			total += d.Length
		case story.Drop:
			total += scaleOf(st.Base).ttl
		}
	}
	return total
}

// freshReplays must all agree before a library's finding is shown.
const freshReplays = 3

// replayAfresh returns [ErrNotRepeatable] unless a story of a library breaks the invariant in the
// same way each time, with nothing left of earlier runs.
func replayAfresh(ctx context.Context, st story.Story, invariant string, limit Limit) error {
	fresh := *st.Base.Lock
	fresh.New, st.Base.Lock = fresh.Library.Afresh, &fresh
	for _, o := range PlayAll(ctx, freshReplays, slices.Repeat([]story.Story{st}, freshReplays)) {
		if o.Err != nil {
			return o.Err
		}
		if !o.Breaks(invariant) || o.Limit(invariant) != limit {
			return ErrNotRepeatable
		}
	}
	return ctx.Err()
}

// groundlessRefusal returns an error if a library's attempt fails before any fault has struck. A
// lock that nobody gets breaks no invariant, so it would pass.
func (o Outcome) groundlessRefusal() error {
	if o.Trace == nil || libraryOf(o.Story.Base) == nil {
		return nil
	}
	for e := range events(o.Trace) {
		if slices.ContainsFunc(o.Story.Deviations, func(d story.Deviation) bool { return int64(d.At) <= e.At }) {
			return nil
		}
		switch a := e.Act(); {
		case e.Kind != trace.KindReturn, a.Verb != "acquire" && a.Verb != "try":
		case e.Outcome == "error":
			return fmt.Errorf("%w: without any fault, %s's attempt ends in an error: %s", ownlock.ErrDriver, e.Actor, e.Reply)
		case e.Outcome == "not-acquired" && a.Verb == "acquire" && a.Options["timeout"] == "":
			return fmt.Errorf("%w: %s was told to wait for the lock, but has given up at %s: retry until the wait is over",
				ownlock.ErrDriver, e.Actor, trace.Instant(e.At))
		}
	}
	return nil
}

// driverFailure returns an error that names the story if its driver has failed, and otherwise nil.
func (o Outcome) driverFailure() error {
	if !errors.Is(o.Err, ownlock.ErrDriver) {
		return o.groundlessRefusal()
	}
	cause := o.Err
	if inner := errors.Unwrap(cause); errors.Is(inner, ownlock.ErrDriver) {
		cause = inner // without the position in a workload
	}
	settings, err := o.Story.Settings()
	if err != nil || len(settings.Faults) == 0 {
		return cause
	}
	return fmt.Errorf("%w\nThe story's faults, which may not have struck yet: %q", cause, settings.Faults)
}
