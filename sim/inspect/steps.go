package inspect

import (
	"cmp"
	"strings"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Client returns the client that an event is about.
func Client(e *trace.Event) string {
	switch {
	case e.Hold != nil:
		return e.Hold.Client
	case e.Kind == trace.KindExec:
		return e.Peer
	}
	return e.Actor
}

// LastOf returns the last matching event about a client up to and including a step.
func LastOf(t *trace.Trace, client string, step int, matches func(*trace.Event) bool) *trace.Event {
	return Last(t, step, func(e *trace.Event) bool { return Client(e) == client && matches(e) })
}

// OtherBetween returns the last matching event about another client between two events about one client.
// from may be nil.
func OtherBetween(t *trace.Trace, from, to *trace.Event, matches func(*trace.Event) bool) *trace.Event {
	other := Last(t, to.Step, func(e *trace.Event) bool { return Client(e) != Client(to) && matches(e) })
	if from == nil || other == nil || other.Step < from.Step {
		return nil
	}
	return other
}

// StepEnd returns the return of the client's step that an event belongs to. It returns e if that step never ends.
func StepEnd(t *trace.Trace, e *trace.Event) *trace.Event {
	returns := func(other *trace.Event) bool { return other.Kind == trace.KindReturn && other.Actor == Client(e) }
	return cmp.Or(Next(t, e.Step-1, returns), e)
}

// RunsStep reports whether an event executes a statement or a step on a resource, rather than a request of a lock.
func RunsStep(e *trace.Event) bool {
	op := e.Request()
	own := op.Object == trace.ObjectData || op.Object == trace.ObjectTransaction || op.Detail == trace.DetailLocking
	return e.Kind == trace.KindExec && own
}

// Reads reports whether an event executes a query, or the read of a resource.
func Reads(e *trace.Event) bool { return RunsStep(e) && e.Request().Purpose == trace.PurposeRead }

// Misses reports whether an event executes a query whose answer leaves out another client's change.
func Misses(e *trace.Event) bool {
	return e.Kind == trace.KindExec && (e.Answer().Latest != "" || len(e.Answer().Uncommitted) > 0)
}

// ChangesData reports whether an event commits a row, or changes a resource.
func ChangesData(e *trace.Event) bool {
	return e.CommitsRow() || e.Kind == trace.KindExec && e.Write != nil && e.Write.Accepted
}

// Locks reports whether an event ends an attempt to take a lock of any kind.
func Locks(e *trace.Event) bool {
	if e.Kind == trace.KindReturn {
		return e.Outcome != "" && verbs.Has(e.Act().Verb, verbs.Asks) // a skipped step has no outcome
	}
	return RunsStep(e) && e.Request().Detail == trace.DetailLocking && !Unlocks(e)
}

// Refuses reports whether the end of an attempt, or the answer to a statement, leaves its client without the lock.
func Refuses(e *trace.Event) bool {
	if e.Kind == trace.KindReturn {
		return e.Outcome != trace.OutcomeOK
	}
	return e.Effect == trace.EffectFailed || e.Effect == trace.EffectRefused
}

// Unlocks reports whether an event begins a release, or executes a statement that unlocks.
func Unlocks(e *trace.Event) bool {
	if e.Kind == trace.KindCall {
		return verbs.Has(e.Act().Verb, verbs.Releases)
	}
	purpose := e.Request().Purpose
	mayUnlock := RunsStep(e) && purpose != trace.PurposeTake && purpose != trace.PurposeWrite
	return mayUnlock && verbs.UnlockingSQL.MatchString(e.Text)
}

// SessionLock returns the key in a statement that only takes or frees a lock of its session, or else "".
func SessionLock(e *trace.Event) string {
	if op := e.Request(); op.Object != trace.ObjectSession || op.Purpose == "" {
		return ""
	}
	function, args, _ := strings.Cut(e.Text, "(")
	args = args[:max(strings.LastIndex(args, ")"), 0)]
	if strings.Contains(strings.ToUpper(function), "GET_LOCK") { // its second argument is a timeout
		args = args[:max(strings.LastIndex(args, ","), 0)]
	}
	return strings.ReplaceAll(strings.TrimSpace(args), ", ", ",")
}
