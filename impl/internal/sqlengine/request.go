package sqlengine

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// NoEffect marks the error of a request that cannot have changed anything. Nil stays nil.
func NoEffect(err error) error {
	if err == nil {
		return nil
	}
	return noEffect{err}
}

type noEffect struct{ error }

func (e noEffect) Unwrap() error { return e.error }

// AfterEffect marks the error of a statement that follows a committed one, so that the
// request is cleaned up instead of repeated. It overrides [NoEffect]. err must not be nil.
func AfterEffect(err error) error { return afterEffect{err} }

type afterEffect struct{ error }

func (e afterEffect) Unwrap() error { return e.error }

func hadEffect(err error) bool {
	_, marked := errors.AsType[afterEffect](err)
	return marked
}

// request sends the statements for one lease through a protocol.
type request struct {
	engine   *Engine
	protocol Protocol
	spec     LeaseSpec
}

// attempt asks for the lock once.
func (r *request) attempt(ctx context.Context, call *lifecycle.Call) (*Lease, error) {
	spec, cfg := r.spec, &r.engine.cfg
	timeout := lifecycle.RequestTimeout(cfg.RequestTimeout, spec.TTL)
	terms := lifecycle.Terms{Owner: spec.Owner, TTL: spec.TTL, Timeout: timeout, Resend: true}
	if !spec.Fixed {
		terms.RenewEvery = cmp.Or(cfg.RenewEvery, spec.TTL/3)
	}
	lease, err := call.Attempt(ctx, r, terms)
	if err == nil && cfg.Interruptible {
		lifecycle.Interruptible(lease)
	}
	return lease, err
}

// Grant sends the protocol's Grant.
func (r *request) Grant(ctx context.Context) (lifecycle.Answer, error) {
	return send(ctx, r.engine, r.spec, func(ctx context.Context) (lifecycle.Answer, error) {
		token, granted, err := r.protocol.Grant(ctx, r.spec)
		return lifecycle.Answer{Granted: granted, Token: token, HasToken: true}, err
	})
}

// Renew sends the protocol's Renew.
func (r *request) Renew(ctx context.Context) (bool, error) {
	return send(ctx, r.engine, r.spec, func(ctx context.Context) (bool, error) {
		return r.protocol.Renew(ctx, r.spec)
	})
}

// Release sends the protocol's Release. It retries once if the connection failed before
// the release could take effect.
func (r *request) Release(ctx context.Context) (bool, error) {
	release := func(ctx context.Context) (bool, error) { return r.protocol.Release(ctx, r.spec) }
	released, err := send(ctx, r.engine, r.spec, release)
	if err != nil && r.ChangedNothing(err) && r.engine.class(err) == dialect.Unknown {
		released, err = send(ctx, r.engine, r.spec, release)
	}
	if released {
		r.engine.Wake(r.spec.Key)
	}
	return released, err
}

// ChangedNothing reports whether err proves that a request had no effect.
// driver.ErrBadConn is no proof: pgx also returns it for a COMMIT whose answer was lost.
func (r *request) ChangedNothing(err error) bool {
	if hadEffect(err) {
		return false
	}
	_, marked := errors.AsType[noEffect](err)
	return marked || lifecycle.DialFailed(err) || r.engine.class(err) != dialect.Unknown
}

// acquire retries until the lock is granted. The pauses grow and are random, so that
// waiters do not retry in step; a release ends a pause early. The waiter joins the queue
// before its first attempt, or it would miss a release between the refusal and the pause.
func (r *request) acquire(ctx context.Context, call *lifecycle.Call) (lease *Lease, err error) {
	e := r.engine
	q := e.waiters.join(r.spec.Key)
	defer func() { e.waiters.leave(r.spec.Key, q, lease != nil) }()
	pause := *e.backoff()
	for {
		lease, err = r.attempt(ctx, call)
		switch {
		case err == nil:
			return lease, nil
		case errors.Is(err, lock.ErrHeld), errors.Is(err, lifecycle.ErrTooLate), e.transient(err):
		case ctx.Err() == nil && e.isOutage(err):
			call.Outage(err)
			r = r.forRetry(err)
		default:
			return nil, err
		}
		ctx = call.Waiting()
		switch woken := e.waiters.pause(ctx, q, pause.Next()); {
		case woken == nil:
			pause = *e.backoff()
		case errors.Is(woken, clock.ErrTimeout):
		case errors.Is(err, lock.ErrHeld):
			return nil, woken // the call adds lock.ErrHeld
		default:
			return nil, fmt.Errorf("%w: %w", err, woken)
		}
	}
}

// forRetry returns the request to use after a failure. If a clean-up may still be in
// flight, the request gets a new identity, which that clean-up cannot release.
func (r *request) forRetry(err error) *request {
	if r.ChangedNothing(err) {
		return r
	}
	next := *r
	next.spec.ID = r.engine.cfg.NewOwner()
	if r.spec.Owner == r.spec.ID {
		next.spec.Owner = next.spec.ID
	}
	return &next
}
