package inspect

import (
	"regexp"
	"slices"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Cause is what a run shows about why a rule has broken. It is zero if the run shows nothing that we can name.
// The run of a real database shows less, so it may have no cause where that of the built-in one has.
type Cause struct {
	// At most one of these says why no lock has kept the clients apart.
	Deadlock []*trace.Event // the requests of two statements that wait for each other; the first one fails
	Keys     []Key          // two different locks, which two clients hold at once
	Misuse   *Misuse
	Loss     *Loss
	Unlocked bool // the client of Stale has taken no lock before it writes

	Stale *StaleRead // of the client that breaks the rule
	// Overlap is nil unless writes outside a transaction commit as steps of their own.
	Overlap *Overlap

	// Without a stale read, at most one of these says more about the write that breaks the rule.
	Halfway bool // no other client has written, and the same client's next write changes the rule's value again
	Blind   bool // its client has taken a lock, but has not looked at the data
	// Rival is another client that has changed data since the writer's last read. That is a likely cause only on a
	// real database, whose runs do not show whether a later commit has changed an answer.
	Rival string
}

// Misuse is a client's mistake.
type Misuse struct {
	Client string
	Mistake
}

// CauseOf returns the cause of the violation at a step.
func CauseOf(t *trace.Trace, step int) (c Cause) {
	broken := t.Event(step)
	c.Overlap = overlapBefore(t, step)
	if broken.Outcome == trace.OutcomeDeadlock {
		c.Deadlock = deadlockOf(t, broken)
		return c
	}
	if isAboutData(broken) {
		c.Stale = staleReadBefore(t, broken)
	}
	alone := writesAlone(t, broken)
	switch {
	case c.Stale != nil, !isAboutData(broken):
	case alone:
		c.Halfway = isHalfway(t, broken)
	case writesBlindly(t, broken):
		c.Blind = true
	default:
		c.Rival = rivalOf(t, broken)
	}
	if !alone {
		c.Keys = differentKeys(t, step)
	}
	if c.Keys != nil {
		return c
	}
	c.Misuse = misuseBefore(t, broken)
	if c.Misuse == nil {
		c.Loss = lossBefore(t, broken)
	}
	c.Unlocked = c.Misuse == nil && c.Loss == nil && c.Stale != nil && writesUnlocked(t, c.Stale.Read)
	return c
}

// OtherWrite returns the last change of data up to an event by another client than the one that the event is about.
func OtherWrite(t *trace.Trace, e *trace.Event) *trace.Event {
	return OtherBetween(t, t.Event(1), e, ChangesData)
}

// writesAlone reports whether an event changes data before any other client has. No lock would have prevented that.
func writesAlone(t *trace.Trace, e *trace.Event) bool {
	return ChangesData(e) && OtherWrite(t, e) == nil
}

// isHalfway reports whether the next change of a broken rule's value comes from the client that has broken it.
func isHalfway(t *trace.Trace, broken *trace.Event) bool {
	isBrokenRule := func(c trace.KeyChange) bool {
		return slices.ContainsFunc(broken.Violations, func(v trace.Violation) bool { return v.Invariant == c.Key })
	}
	next := Next(t, broken.Step, func(e *trace.Event) bool { return slices.ContainsFunc(e.Changes, isBrokenRule) })
	return next != nil && next.Peer == Client(broken)
}

var subquery = regexp.MustCompile(`(?i)\bSELECT\b`)

// writesBlindly reports whether a client writes after another one and under a lock, without a look at the data.
func writesBlindly(t *trace.Trace, write *trace.Event) bool {
	looks := func(e *trace.Event) bool { // any statement but a plain INSERT can depend on the data
		op := e.Request()
		plain := op.Detail == trace.DetailInsert && !subquery.MatchString(e.Text)
		return e.Kind == trace.KindExec && !plain && (op.Object == trace.ObjectData || op.Object == "")
	}
	last := func(matches func(*trace.Event) bool) *trace.Event {
		return LastOf(t, Client(write), write.Step, matches)
	}
	return OtherWrite(t, write) != nil && last(Locks) != nil && last(looks) == nil
}

// rivalOf returns the last other client to change data between a client's last read and its write, or "".
func rivalOf(t *trace.Trace, write *trace.Event) string {
	read := LastOf(t, Client(write), write.Step, Reads)
	if other := OtherBetween(t, read, write, ChangesData); other != nil {
		return other.Peer
	}
	return ""
}

// writesUnlocked reports whether a read's client asks for no lock until its next write. An earlier write may have
// locked a row, so it counts as a lock.
func writesUnlocked(t *trace.Trace, read *trace.Event) bool {
	first := First(t, func(e *trace.Event) bool {
		writes := e.Kind == trace.KindExec && e.Request().Purpose == trace.PurposeWrite
		return Client(e) == read.Peer && (writes || mayLock(e))
	})
	return first != nil && first.Step > read.Step && first.Request().Purpose == trace.PurposeWrite
}

// isAboutData reports whether a violation comes with a write, or with a statement that fails.
func isAboutData(broken *trace.Event) bool {
	return ChangesData(broken) || broken.Kind == trace.KindReturn && verbs.Has(broken.Act().Verb, verbs.SQL)
}

// deadlockOf returns the request of the statement that has failed with a deadlock, and that of the only other
// client that has been waiting then. It returns nil if there are more.
func deadlockOf(t *trace.Trace, victim *trace.Event) (requests []*trace.Event) {
	failed := LastOf(t, victim.Actor, victim.Step, func(e *trace.Event) bool {
		return e.Kind == trace.KindExec && e.Effect == trace.EffectFailed
	})
	if failed == nil {
		return nil
	}
	requests = append(requests, Stage(t, failed, trace.KindSend))
	for e := range Between(t, 1, failed.Step) {
		if e.Kind != trace.KindSend || e.Peer != failed.Actor || e.Actor == victim.Actor {
			continue
		}
		if exec := Stage(t, e, trace.KindExec); exec == nil || exec.At >= failed.At {
			requests = append(requests, e)
		}
	}
	if len(requests) != 2 {
		return nil
	}
	return requests
}

// misuseBefore returns the mistake of the client that has written last before the violation, or else of the one
// that causes it. Where that writes nothing, only an ignored refusal counts.
func misuseBefore(t *trace.Trace, broken *trace.Event) *Misuse {
	suspects := []*trace.Event{broken}
	if other := OtherWrite(t, broken); other != nil && isAboutData(broken) {
		suspects = []*trace.Event{other, broken}
	}
	for _, e := range suspects {
		m := mistakeBefore(t, e)
		if m == LocksRowBriefly && writesAlone(t, broken) {
			continue
		}
		goesOn := m == IgnoresRefusal && (ChangesData(e) || e.Kind == trace.KindCall)
		if goesOn || m != NoMistake && ChangesData(e) {
			return &Misuse{Client(e), m}
		}
	}
	return nil
}
