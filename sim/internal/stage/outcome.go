package stage

import (
	"errors"
	"time"

	"github.com/lockstep-sim/lockstep/impl/fencing"
	"github.com/lockstep-sim/lockstep/impl/likes"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// errSoldOut ends a take that found nothing to take.
var errSoldOut = errors.New("the value that was read is not above zero")

// outcome returns the word that expectations use for a step's result.
func outcome(err error) string {
	switch {
	case err == nil:
		return "ok"
	case errors.Is(err, lock.ErrNotHeld):
		return "not-held"
	case errors.Is(err, fencing.ErrStale), errors.Is(err, fencing.ErrBegunSince), errors.Is(err, fencing.ErrNotBegun):
		return "rejected"
	case errors.Is(err, errWorkFailed):
		return "failed"
	case errors.Is(err, errSoldOut):
		return "sold-out"
	case errors.Is(err, likes.ErrAlready), errors.Is(err, errEntered):
		return "already"
	case errors.Is(err, sqllock.ErrConflict):
		return "conflict"
	case errors.Is(err, lock.ErrLost), errors.Is(err, lock.ErrSessionExpired):
		return "lost"
	case errors.Is(err, lock.ErrUnknownOutcome):
		return "unknown"
	case errors.Is(err, lock.ErrNotAcquired):
		return "not-acquired"
	}
	if word := sqlOutcome(err); word != "" {
		return word
	}
	return "error"
}

// sqlOutcome returns the word for a transaction's error, or "". It asks both dialects,
// since each knows only its own errors.
func sqlOutcome(err error) string {
	switch {
	case errors.Is(err, rowlock.ErrSoldOut):
		return "sold-out"
	case errors.Is(err, rowlock.ErrBusy):
		return "busy"
	case errors.Is(err, rowlock.ErrWaitTimeout):
		return "timeout"
	case errors.Is(err, errRefused):
		return "refused"
	case errors.Is(err, rowlock.ErrAborted), isAborted(err):
		return "aborted"
	}
	for _, d := range []dialect.Dialect{dialect.Postgres(), dialect.MySQL()} {
		switch d.Class(err) {
		case dialect.Retry:
			return "deadlock"
		case dialect.Duplicate:
			return "duplicate"
		}
	}
	return ""
}

// isAborted reports whether err is PostgreSQL's in_failed_sql_transaction.
func isAborted(err error) bool {
	var e interface{ SQLState() string }
	return errors.As(err, &e) && e.SQLState() == "25P02"
}

// report describes the end of a step in one line.
func (c *Client) report(s *Step, err error) trace.Fact {
	if err != nil || !s.Verb.tries || s.Verb.inner {
		return result(s.Verb.Name, err)
	}
	verb, lease := s.Verb.Name, c.lease()
	token, fenced := lease.Token()
	fenced = fenced && token != 0
	if lease.Deadline().IsZero() {
		if fenced {
			return trace.NewFact("granted-token", verb, lease.Owner(), uint64(token))
		}
		return trace.NewFact("granted", verb, lease.Owner())
	}
	until := time.Duration(c.Proc.Virtual(lease.Deadline()))
	if fenced {
		return trace.NewFact("granted-token-until", verb, lease.Owner(), uint64(token), until)
	}
	return trace.NewFact("granted-until", verb, lease.Owner(), until)
}

func result(verb string, err error) trace.Fact { return trace.NewFact(outcome(err), verb) }
