package search

import (
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/extras/diagnosis"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// This file finds the requests that make sense only together: a transaction, a script that has to be
// loaded first, and a request that is sent twice.

func isRequestOf(e *trace.Event, client string) bool {
	return e.Kind == trace.KindExec && e.Peer == client
}

func isQueued(e *trace.Event) bool { return e.Kind == trace.KindExec && e.Reply == "QUEUED" }

func isExec(e *trace.Event) bool { return e.Kind == trace.KindExec && e.Sent().Name == "EXEC" }

// carriedOut returns the EXEC that runs a command which Redis has queued. For any other event, and if
// no EXEC follows, it returns e.
func carriedOut(t *trace.Trace, e *trace.Event) *trace.Event {
	if !isQueued(e) {
		return e
	}
	end := diagnosis.Next(t, e.Step, func(other *trace.Event) bool {
		return isRequestOf(other, e.Peer) && other.Request().Purpose == trace.PurposeTransaction
	})
	if end == nil || !isExec(end) {
		return e
	}
	return end
}

// queuedFor returns the commands that an EXEC runs, or nil for any other event.
func queuedFor(t *trace.Trace, e *trace.Event) (queued []*trace.Event) {
	if !isExec(e) {
		return nil
	}
	for step := e.Step - 1; step > 0; step-- {
		switch other := t.Event(step); {
		case !isRequestOf(other, e.Peer):
		case other.Request().Purpose == trace.PurposeTransaction:
			return queued
		case isQueued(other):
			queued = slices.Insert(queued, 0, other)
		}
	}
	return queued
}

// withCommands returns a copy of an EXEC whose text lists its commands. It returns any other event as it is.
func withCommands(t *trace.Trace, e *trace.Event) *trace.Event {
	queued := queuedFor(t, e)
	if len(queued) == 0 {
		return e
	}
	list := func(text func(*trace.Event) string) string {
		return "EXEC (" + strings.Join(slicex.Map(queued, text), "; ") + ")"
	}
	listed := *e
	listed.Fact = trace.Fact{}
	listed.Text = list(func(command *trace.Event) string { return command.Text })
	listed.Short = []string{list(func(command *trace.Event) string { return command.Sent().Name })}
	return &listed
}

// onlyAsksForScript reports whether Redis answers NOSCRIPT, and the client at once runs the script after all.
func onlyAsksForScript(t *trace.Trace, e *trace.Event) bool {
	if e.Kind != trace.KindExec || e.Reply != "NOSCRIPT" {
		return false
	}
	again := diagnosis.Next(t, e.Step, func(other *trace.Event) bool {
		return isRequestOf(other, e.Peer) && strings.HasPrefix(other.Sent().Name, "EVAL")
	})
	return again != nil && again.Reply != e.Reply && time.Duration(again.At-e.At) <= briefDelay
}

// blocks reports whether the store has held an event's request back, as it does with BLPOP.
func blocks(e *trace.Event) bool { return e.Request().HeldFor != "" }

// timedOut returns the earlier request that a client repeats with this one because no reply has come
// for a while, or nil. Both are events of sending.
func timedOut(t *trace.Trace, sent *trace.Event) *trace.Event {
	if sent.Kind != trace.KindSend {
		return nil
	}
	first := diagnosis.Last(t, sent.Step-1, func(e *trace.Event) bool {
		return e.Actor == sent.Actor && (e.Kind == trace.KindCall || e.Kind == trace.KindSend && e.Text == sent.Text)
	})
	if first == nil || first.Kind == trace.KindCall || time.Duration(sent.At-first.At) <= briefDelay {
		return nil
	}
	if answeredBefore(t, first, sent.Step) {
		return nil
	}
	return first
}

// answeredBefore reports whether the reply to a request has reached its client before a step.
func answeredBefore(t *trace.Trace, sent *trace.Event, step int) bool {
	reply := stage(t, sent, trace.KindReceive)
	return reply != nil && reply.Step < step
}

// bothTries returns, for an executed request that was sent twice, the second sending and both executions.
// Some may be nil. The late one of the two can be either.
func bothTries(t *trace.Trace, executed *trace.Event) []*trace.Event {
	if executed == nil || executed.Kind != trace.KindExec {
		return nil
	}
	sent := stage(t, executed, trace.KindSend)
	if sent == nil {
		return nil
	}
	first, second := timedOut(t, sent), sent
	if first == nil {
		first = sent
		second = diagnosis.Next(t, sent.Step, func(e *trace.Event) bool {
			return e.Step < executed.Step && e.Text == sent.Text && timedOut(t, e) == sent
		})
	}
	if second == nil {
		return nil
	}
	return []*trace.Event{stage(t, first, trace.KindExec), second, stage(t, second, trace.KindExec)}
}
