package engine

import (
	"context"
	"errors"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Lease implements lock.Lease and lock.Renewer.
type Lease struct {
	*lifecycle.Lease
	request *request
}

// Claim returns what the lease was granted for.
func (l *Lease) Claim() Claim { return l.request.claim }

// request joins a claim to its protocol. It implements lifecycle.Claim.
type request struct {
	protocol Protocol
	claim    Claim
	last     Outcome
}

func (r *request) Grant(ctx context.Context) (_ lifecycle.Answer, err error) {
	r.last, err = r.protocol.Grant(ctx, r.claim)
	if Aborted(err) {
		err = r.undo(ctx, err)
	}
	r.last.Spent = r.last.Spent || r.last.Granted || err != nil && !ChangedNothing(err)
	return lifecycle.Answer{Granted: r.last.Granted, Token: r.last.Token, HasToken: r.last.HasToken}, err
}

// undo takes back the writes of an aborted grant. Unlike a request without an answer,
// that grant cannot arrive later, so any answer to the release settles it.
func (r *request) undo(ctx context.Context, aborted error) error {
	if _, err := r.Release(ctx); err != nil {
		return aborted
	}
	return undone{aborted}
}

func (r *request) Renew(ctx context.Context) (bool, error) { return r.protocol.Renew(ctx, r.claim) }

func (r *request) Release(ctx context.Context) (bool, error) { return r.protocol.Release(ctx, r.claim) }

func (r *request) ChangedNothing(err error) bool { return ChangedNothing(err) }

// acquisition is one Acquire or TryAcquire. It implements goal.
type acquisition struct {
	*lifecycle.Call
	engine  *Engine
	request *request
	lease   *lifecycle.Lease
	refused bool // the server has refused the present claim at least once
}

func (a *acquisition) terms() lifecycle.Terms {
	c := a.request.claim
	t := lifecycle.Terms{Owner: c.Owner, TTL: c.TTL, Drift: c.Drift, Timeout: c.Timeout}
	if !c.Fixed && a.engine.Watch == nil {
		t.RenewEvery = a.engine.cfg.renewEvery(c.TTL)
	}
	return t
}

func (a *acquisition) try(ctx context.Context) (err error) {
	a.lease, err = a.Attempt(ctx, a.request, a.terms())
	return err
}

func (a *acquisition) wait(ctx context.Context) error {
	a.request.claim.Queued = a.engine.Queued
	err := a.engine.await(ctx, a)
	if err != nil && a.engine.Queued && a.refused && !a.request.last.Spent {
		_, _ = a.Withdraw(ctx, a.request, a.terms()) // leaves the queue; the call remembers a failure
	}
	return err
}

func (a *acquisition) claim() Claim { return a.request.claim }

func (a *acquisition) look(ctx context.Context) (done bool, err error) {
	if a.request.last.Spent {
		a.request, a.refused = &request{protocol: a.engine.protocol, claim: a.engine.rename(a.claim())}, false
	}
	err = a.try(ctx)
	if errors.Is(err, lock.ErrHeld) || errors.Is(err, lifecycle.ErrTooLate) {
		a.refused = true
		return false, nil
	}
	return err == nil, err
}

func (a *acquisition) patience(ctx context.Context) (time.Duration, error) {
	return a.engine.protocol.Remaining(ctx, a.claim(), a.request.last)
}
