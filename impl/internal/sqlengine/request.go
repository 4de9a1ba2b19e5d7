package sqlengine

import (
	"context"
	"errors"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// NoEffect marks the error of a request that cannot have changed anything. Nil
// stays nil.
func NoEffect(err error) error {
	if err == nil {
		return nil
	}
	return noEffect{err}
}

type noEffect struct{ error }

func (e noEffect) Unwrap() error { return e.error }

// request sends a claim through a protocol. It implements lifecycle.Claim.
type request struct {
	engine   *Engine
	protocol Protocol
	claim    Claim
}

// attempt asks for the lock once.
func (r *request) attempt(ctx context.Context, call *lifecycle.Call) (*Lease, error) {
	c, cfg := r.claim, &r.engine.cfg
	terms := lifecycle.Terms{Owner: c.Owner, TTL: c.TTL, Timeout: cfg.requestTimeout(c.TTL), Resend: true}
	if !c.Fixed {
		terms.RenewEvery = cfg.renewEvery(c.TTL)
	}
	lease, err := call.Attempt(ctx, r, terms)
	if err == nil && cfg.Interruptible {
		lifecycle.Interruptible(lease)
	}
	return lease, err
}

// Grant implements lifecycle.Claim.
func (r *request) Grant(ctx context.Context) (lifecycle.Answer, error) {
	return send(ctx, r.engine, r.claim, func(ctx context.Context) (lifecycle.Answer, error) {
		token, granted, err := r.protocol.Grant(ctx, r.claim)
		return lifecycle.Answer{Granted: granted, Token: token, HasToken: true}, err
	})
}

// Renew implements lifecycle.Claim.
func (r *request) Renew(ctx context.Context) (bool, error) {
	return send(ctx, r.engine, r.claim, func(ctx context.Context) (bool, error) {
		return r.protocol.Renew(ctx, r.claim)
	})
}

// Release implements lifecycle.Claim. If its connection failed before the release
// could take effect, it tries one more.
func (r *request) Release(ctx context.Context) (bool, error) {
	release := func(ctx context.Context) (bool, error) { return r.protocol.Release(ctx, r.claim) }
	released, err := send(ctx, r.engine, r.claim, release)
	if err != nil && r.ChangedNothing(err) && (r.engine.class(err) == dialect.Unknown || readOnly(err)) {
		released, err = send(ctx, r.engine, r.claim, release)
	}
	if released {
		r.engine.Wake(r.claim.Key)
	}
	return released, err
}

// ChangedNothing implements lifecycle.Claim. driver.ErrBadConn is no proof: pgx
// also returns it for a COMMIT whose answer was lost.
func (r *request) ChangedNothing(err error) bool {
	_, marked := errors.AsType[noEffect](err)
	return marked || lifecycle.DialFailed(err) || r.engine.class(err) != dialect.Unknown
}
