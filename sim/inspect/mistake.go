package inspect

import (
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Mistake is a way in which a client's steps misuse a lock.
type Mistake int

// The mistakes.
const (
	NoMistake       Mistake = iota
	IgnoresRefusal          // it has not got the lock, and goes on
	LocksRowBriefly         // it locks a row outside a transaction
	UnlocksEarly            // it unlocks before its write is committed
	UnlocksBetween          // it reads under one grant, and writes under the next
	ReadsBeforeLock         // and not afterwards
	SnapshotBeforeLock
	SnapshotBeforeWait // the statement that takes the lock has taken the snapshot, and then waited
)

// mistakeBefore returns what a client has done wrong with its lock on the way to a write. Most mistakes count only
// if the run shows that they have let another client in.
func mistakeBefore(t *trace.Trace, write *trace.Event) Mistake {
	client := Client(write)
	attempt := LastOf(t, client, write.Step, Locks)
	if attempt == nil {
		return NoMistake
	}
	read, unlock := LastOf(t, client, write.Step, Reads), LastOf(t, client, write.Step, Unlocks)
	snapshot := LastOf(t, client, write.Step, func(e *trace.Event) bool { return e.Snapshot })
	unlockedAt := func(e *trace.Event) bool { return LastOf(t, client, e.Step, mayLock) == nil }
	switch {
	case Refuses(attempt) && StepEnd(t, attempt).Kept == nil:
		return IgnoresRefusal
	case Refuses(attempt):
	case Reads(attempt) && LastOf(t, client, attempt.Step, mayBegin) == nil:
		return LocksRowBriefly
	case isLastUnlock(t, unlock) && unlock.Step > attempt.Step && OtherBetween(t, unlock, write, Locks) != nil:
		return UnlocksEarly
	case read == nil:
	case isLastUnlock(t, unlock) && read.Step < unlock.Step && grantsAt(t, client, read.Step) > 0 &&
		OtherBetween(t, unlock, attempt, outdates(read)) != nil:
		return UnlocksBetween
	case unlockedAt(read) && OtherBetween(t, read, attempt, outdates(read)) != nil:
		return ReadsBeforeLock
	case read.Answer().Latest != "" && snapshot != nil && unlockedAt(snapshot):
		return SnapshotBeforeLock
	case read.Answer().Latest != "" && snapshot == attempt && attempt.Request().HeldFor != "":
		return SnapshotBeforeWait
	}
	return NoMistake
}

// lockingSQL matches the statements that can take a lock besides doing something else.
var lockingSQL = regexp.MustCompile(`(?i)_lock\w*\s*\(|\bLOCK\b`)

// mayLock reports whether an event asks for a lock, or executes a statement that could take one. That includes
// a statement whose effect the trace does not describe, such as the call of a procedure.
func mayLock(e *trace.Event) bool {
	if e.Kind != trace.KindExec {
		return isCall(e) && verbs.Has(e.Act().Verb, verbs.Asks|verbs.Wraps)
	}
	op := e.Request()
	isOpaque := op.Object == "" && (op.Name == "SELECT" || op.Name == "CALL" || op.Name == "DO" || op.Name == "WITH")
	return op.Purpose == trace.PurposeTake || op.Detail == trace.DetailLocking || isOpaque || lockingSQL.MatchString(e.Text)
}

// mayBegin reports whether a statement begins a transaction, or lets the next one do so.
func mayBegin(e *trace.Event) bool {
	return e.Request().Detail == trace.DetailBegin || strings.Contains(strings.ToLower(e.Text), "autocommit")
}

// grantsAt returns how many locks a client has taken and not unlocked up to a step. It leaves out the locks of rows.
func grantsAt(t *trace.Trace, client string, step int) (grants int) {
	for e := range Between(t, 1, step) {
		switch {
		case Client(e) != client:
		case Locks(e) && !Refuses(e) && (e.Kind == trace.KindReturn || LocksSession(e)):
			grants++
		case Unlocks(e):
			grants = max(grants-1, 0)
		}
	}
	return grants
}

// isLastUnlock reports whether an unlock, which may be nil, leaves its client without a lock. The inner unlock of
// a reentrant lock does not.
func isLastUnlock(t *trace.Trace, unlock *trace.Event) bool {
	return unlock != nil && grantsAt(t, Client(unlock), unlock.Step) == 0
}

// outdates returns a test for the events that change the answer to a read, or write a resource.
func outdates(read *trace.Event) func(*trace.Event) bool {
	isRead := func(o trace.Outdated) bool { return o.Msg == read.Msg }
	return func(e *trace.Event) bool {
		return ChangesData(e) && (e.Write != nil || slices.ContainsFunc(e.Outdates, isRead))
	}
}
