package testbed

import (
	"errors"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/base/verbs"
	"github.com/lockstep-sim/lockstep/impl/apps/likes"
	"github.com/lockstep-sim/lockstep/impl/apps/seats"
	"github.com/lockstep-sim/lockstep/impl/fencing"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// errSoldOut ends a take that found nothing to take.
var errSoldOut = errors.New("the value that was read is not above zero")

// outcomes maps errors to the words that expectations use. The first match wins.
var outcomes = []struct {
	word string
	errs []error
}{
	{"not-held", []error{lock.ErrNotHeld}},
	{"rejected", []error{fencing.ErrStale, fencing.ErrBegunSince, fencing.ErrNotBegun, seats.ErrRefunded}},
	{"failed", []error{errWorkFailed}},
	{"sold-out", []error{errSoldOut, seats.ErrTaken}},
	{"already", []error{likes.ErrAlready, errEntered, errCached}},
	{"conflict", []error{sqllock.ErrConflict}},
	{"lost", []error{lock.ErrLost, lock.ErrSessionExpired}},
	{"unknown", []error{lock.ErrUnknownOutcome}},
	{"not-acquired", []error{lock.ErrNotAcquired}},
	{"sold-out", []error{rowlock.ErrSoldOut}},
	{"busy", []error{rowlock.ErrBusy}},
	{"timeout", []error{rowlock.ErrWaitTimeout}},
	{"refused", []error{errRefused}},
	{"aborted", []error{rowlock.ErrAborted}},
}

// outcome returns the word that expectations use for a step's result.
func outcome(err error) string {
	if err == nil {
		return "ok"
	}
	for _, o := range outcomes {
		if slices.ContainsFunc(o.errs, func(target error) bool { return errors.Is(err, target) }) {
			return o.word
		}
	}
	if isAborted(err) {
		return "aborted"
	}
	for _, d := range []dialect.Dialect{dialect.Postgres(), dialect.MySQL()} { // each knows only its own errors
		switch d.Class(err) {
		case dialect.Retry:
			return "deadlock"
		case dialect.Duplicate:
			return "duplicate"
		}
	}
	return "error"
}

// isAborted reports whether err is PostgreSQL's in_failed_sql_transaction.
func isAborted(err error) bool {
	var e interface{ SQLState() string }
	return errors.As(err, &e) && e.SQLState() == "25P02"
}

// report describes the end of a step in one line.
func (c *Client) report(s *Step, err error) trace.Fact {
	if err != nil || !s.Verb.Has(verbs.Asks) {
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
