package search

import (
	"cmp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// This file says what an event means in a scenario with its own SQL.

// lastOf returns the last matching event about a client up to a step, or nil.
func lastOf(t *trace.Trace, client string, step int, matches func(*trace.Event) bool) *trace.Event {
	return inspect.Last(t, step, func(e *trace.Event) bool { return clientOf(e) == client && matches(e) })
}

// otherBetween returns a matching event about another client between two events about one client, or nil.
// from may be nil.
func otherBetween(t *trace.Trace, from, to *trace.Event, matches func(*trace.Event) bool) *trace.Event {
	other := inspect.Last(t, to.Step, func(e *trace.Event) bool { return clientOf(e) != clientOf(to) && matches(e) })
	if from == nil || other == nil || other.Step < from.Step {
		return nil
	}
	return other
}

// clientOf returns the client that an event is about.
func clientOf(e *trace.Event) string {
	switch {
	case e.Hold != nil:
		return e.Hold.Client
	case e.Kind == trace.KindExec:
		return e.Peer
	}
	return e.Actor
}

// runsStep reports whether an event executes a statement or a step on a resource, rather than a request of a lock.
func runsStep(e *trace.Event) bool {
	op := e.Request()
	own := op.Object == trace.ObjectData || op.Object == trace.ObjectTransaction || op.Detail == trace.DetailLocking
	return e.Kind == trace.KindExec && own
}

// quits reports whether an event is a step that ends its client without clean-up.
func quits(e *trace.Event) bool { return e.Kind == trace.KindCall && e.State != "" }

func reads(e *trace.Event) bool { return runsStep(e) && e.Request().Purpose == trace.PurposeRead }

// locks reports whether an event ends an attempt to take a lock of any kind.
func locks(e *trace.Event) bool {
	return ends(e, Acquire) || runsStep(e) && e.Request().Detail == trace.DetailLocking && !unlocks(e)
}

// refuses reports whether the end of an attempt, or the answer to a statement, leaves its client without the lock.
func refuses(e *trace.Event) bool {
	if e.Kind == trace.KindReturn {
		return !acquires(e)
	}
	return e.Effect == trace.EffectFailed || e.Effect == trace.EffectRefused
}

// unlocks reports whether an event begins a release, or executes a statement that unlocks.
func unlocks(e *trace.Event) bool {
	return begins(e, Release) || runsStep(e) && sqltext.Unlocks.MatchString(sqltext.Outline(e.Text))
}

// sessionLockOf returns the key in a statement that only takes or frees a lock of its session, or else "".
func sessionLockOf(e *trace.Event) string {
	op := e.Request()
	if op.Object != trace.ObjectSession || op.Purpose == "" {
		return ""
	}
	_, args, _ := strings.Cut(e.Text, "(")
	args, _, _ = strings.Cut(args, ")")
	if strings.Contains(sqltext.Outline(e.Text), "GET_LOCK") { // its second argument is a timeout
		args = args[:max(strings.LastIndex(args, ","), 0)]
	}
	return strings.ReplaceAll(args, " ", "")
}

// stepEnd returns the return of the step that an event belongs to. It returns e if that step never ends.
func stepEnd(t *trace.Trace, e *trace.Event) *trace.Event {
	returns := func(other *trace.Event) bool { return other.Kind == trace.KindReturn && other.Actor == clientOf(e) }
	return cmp.Or(inspect.Next(t, e.Step-1, returns), e)
}

// fails reports whether an event ends a step with an error that only a fault can cause. An error of a
// release stops nothing.
func fails(e *trace.Event) bool {
	return slices.Contains([]string{"error", "unknown", "timeout", "lost"}, e.Outcome) && callOf(e) != Release
}

// commits reports whether an event changes data for good. A run does not show the rows of a table that is locked
// against reads, so a write outside a transaction counts too.
func commits(t *trace.Trace, e *trace.Event) bool {
	if changesData(e) {
		return true
	}
	if !runsStep(e) || e.Request().Purpose != trace.PurposeWrite || e.Effect != trace.EffectDone {
		return false
	}
	control := lastOf(t, e.Peer, e.Step, func(c *trace.Event) bool { return runsStep(c) && c.Request().Object == trace.ObjectTransaction })
	return control == nil || control.Request().Detail == trace.DetailCommit || control.Request().Detail == trace.DetailRollback
}

// changesData reports whether an event commits a row, or changes a resource.
func changesData(e *trace.Event) bool {
	isRow := func(c trace.KeyChange) bool { return c.Use == trace.ObjectData }
	return e.Kind == trace.KindExec && (slices.ContainsFunc(e.Changes, isRow) || e.Write != nil && e.Write.Accepted)
}
