package simsql

import (
	"database/sql/driver"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Observed is a session that reports its locks and waits.
type Observed interface {
	Session
	State() SessionState
	// View runs a query on the session's snapshot, if any, and its own changes.
	View(query string) ([][]driver.Value, error)
}

// SessionState describes a session's transaction.
type SessionState struct {
	State string    // in transaction, waiting, aborted or Idle; empty if it has neither a transaction nor a lock to show
	Holds []string  // what it has locked, in the order of locking
	Waits string    // what it waits for
	For   []Session // the blocking sessions, at most MaxFor+1
	// FarBack means that more than MaxFor others are ahead in the queue. The record then keeps only the first
	// of For, because otherwise each waiter that leaves the head of the queue would change all sessions.
	FarBack bool
	Limited bool // its wait has a timeout

	HoldFacts []trace.Fact // the translatable form of Holds
	WaitFact  trace.Fact   // and that of Waits
}

// Outliner is a session that can show at little cost that it has not changed. In a crowd, nearly all are such.
type Outliner interface {
	Outline() Outline
}

// Outline is a comparable summary of a [SessionState].
type Outline struct {
	// Complete means that the outline determines the session's record: the session holds nothing, sees the
	// committed rows, and has at most one blocker or is far back in a queue.
	Complete      bool
	Open, Aborted bool    // its transaction
	Wait          int64   // identifies its wait; 0 means none
	First         Session // its first blocker
	Several       bool    // there are more
}

// StillFarBack reports whether a session is far back in a queue as before, with at most another first blocker.
func (o Outline) StillFarBack(before Outline) bool {
	before.First = o.First
	return o.Complete && o.Several && o == before
}

// Idle is the state of a session that holds a lock of a scenario's own SQL between transactions.
const Idle = "idle"

// Hold appends a row or a gap to Holds, in a form that can be translated.
func (s *SessionState) Hold(what trace.Fact) {
	s.Holds, s.HoldFacts = append(s.Holds, what.String()), append(s.HoldFacts, what)
}

// Wait sets State and Waits for a session that is blocked by a row or a gap.
func (s *SessionState) Wait(what trace.Fact) {
	s.State, s.Waits, s.WaitFact = "waiting", what.String(), what
}

// WaitsOn returns the kind of thing that the session waits for, or "".
func WaitsOn(s SessionState) trace.Object {
	switch {
	case s.Waits == "":
		return ""
	case s.WaitFact.ID() == "session-lock", s.WaitFact == OwnLock(true), s.WaitFact == OwnLock(false):
		return trace.ObjectLock
	}
	return trace.ObjectRow
}

// OwnLock names the kind of lock that a scenario's own SQL takes with a function.
func OwnLock(onMySQL bool) trace.Fact {
	if onMySQL {
		return trace.NewFact("named-lock")
	}
	return trace.NewFact("advisory-lock")
}

// MaxFor limits the named blockers of a session. In a long queue each waiter blocks all
// later ones.
const MaxFor = 20

// These texts of sqlstore.Spontaneous say why a session has ended.
const (
	RolledBack  = "rolled back: the connection is gone"
	LocksFreed  = "locks freed: the connection is gone"            // between transactions
	IdleSession = "locks freed: the session was idle for too long" // between transactions
)
