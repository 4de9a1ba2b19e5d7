package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Claim is a request for a lock that the backend grants for a TTL, under a unique owner id.
// Its methods set their own timeouts and are safe to retry. Claims for one id must be equal.
type Claim interface {
	// Grant asks for the lock once.
	Grant(ctx context.Context) (Answer, error)
	// Renew asks for a full TTL from now. It reports false if the claim does not hold the lock.
	Renew(ctx context.Context) (bool, error)
	// Release frees the lock. It reports false if the claim does not hold the lock.
	Release(ctx context.Context) (bool, error)
	// ChangedNothing reports whether err proves that a request had no effect.
	ChangedNothing(err error) bool
}

// Answer is the backend's answer to [Claim.Grant].
type Answer struct {
	Granted  bool
	Token    lock.Token
	HasToken bool
}

// Terms describe the lease that a claim asks for.
type Terms struct {
	Owner string
	// TTL is the lease time on the server. The local lease is shorter by Drift.
	TTL, Drift time.Duration
	// RenewEvery is the time between renewals; zero means none.
	RenewEvery time.Duration
	// Timeout limits one renewal.
	Timeout time.Duration
	// Resend sends an unanswered release once more. With it, a further Release sends a
	// request only if an earlier one has failed.
	Resend bool
}

// deadline returns the local end of a lease. It counts from before the request was
// sent, because the server counts from some later instant.
func (t Terms) deadline(sent time.Time) time.Time { return sent.Add(t.TTL - t.Drift) }

// validity returns what is left of a lease when the answer to its request arrives.
func (t Terms) validity(sent, now time.Time) time.Duration {
	elapsed := now.Sub(sent)
	return t.TTL - elapsed - t.Drift
}

// ErrTooLate means that a grant was released because its answer took longer than
// the lease, or than its request could wait. A waiter retries.
var ErrTooLate = errors.New("the answer came after the lease had ended: no validity time was left")

// Attempt asks for the lock once, and releases a grant that it cannot use. The
// error is lock.ErrHeld, [ErrTooLate], or the failure of a request or of ctx.
//
// After a failure that is not [Claim.ChangedNothing] the claim must not be used
// again: its clean-up may still be on its way and would release the next grant.
func (c *Call) Attempt(ctx context.Context, claim Claim, t Terms) (*Lease, error) {
	if err := c.retryWithdrawal(ctx); err != nil {
		return nil, Also(ctx.Err(), err)
	}
	sent := c.keeper.clk.Now()
	a, err := claim.Grant(ctx)
	if err != nil {
		if !claim.ChangedNothing(err) {
			c.abandon(ctx, claim, t)
		}
		return nil, Also(ctx.Err(), err)
	}
	if !a.Granted {
		return nil, c.refused(ctx, t)
	}
	c.Answered()
	switch {
	case ctx.Err() != nil:
		_, _ = c.Withdraw(ctx, claim, t) // the call remembers a failure
		return nil, ctx.Err()
	case t.validity(sent, c.keeper.clk.Now()) <= 0:
		if _, err := c.Withdraw(ctx, claim, t); err != nil {
			return nil, fmt.Errorf("%v: %w", ErrTooLate, err)
		}
		return nil, ErrTooLate
	}
	return c.startWithTTL(claim, t, a, sent), nil
}

// refused returns the error of an attempt that found the lock taken.
func (c *Call) refused(ctx context.Context, t Terms) error {
	if c.releaseStrays(ctx, t.TTL) {
		c.Answered()
		c.held = false
		return ErrTooLate
	}
	c.Held()
	return lock.ErrHeld
}

// abandon cleans up after a request without an answer. The clean-up travels on
// another connection: if it finds nothing, it may have overtaken the request.
func (c *Call) abandon(ctx context.Context, claim Claim, t Terms) {
	if released, err := c.Withdraw(ctx, claim, t); err == nil && !released {
		c.unknown = fmt.Errorf("%w, it may last for %v: the request may still arrive", lock.ErrUnknownOutcome, t.TTL)
		c.strays = append(c.strays, stray{claim: claim})
	}
}

// Withdraw releases a claim that has no lease, even if ctx has ended, and reports
// whether it had the lock. If that fails, the next attempt retries it first, and
// the call's error is also lock.ErrUnknownOutcome.
func (c *Call) Withdraw(ctx context.Context, claim Claim, t Terms) (released bool, err error) {
	err = c.keeper.Finish(ctx, func(ctx context.Context) error {
		released, err := claim.Release(ctx)
		if err == nil && !released {
			return lock.ErrNotHeld
		}
		return err
	})
	if err == nil || errors.Is(err, lock.ErrNotHeld) {
		c.keeper.Reached()
		return err == nil, nil
	}
	c.unreleased, c.olderUnknown = claim, c.unknown
	c.unknown = fmt.Errorf("%w, it may last for %v: clean-up failed: %w", lock.ErrUnknownOutcome, t.TTL, err)
	return false, err
}

// retryWithdrawal retries a failed clean-up, so that the call does not wait for its own
// abandoned grant to expire.
func (c *Call) retryWithdrawal(ctx context.Context) error {
	if err := ctx.Err(); err != nil || c.unreleased == nil {
		return err
	}
	released, err := c.unreleased.Release(ctx)
	switch {
	case err != nil:
		return err
	case released:
		c.unknown = c.olderUnknown
	default:
		c.strays = append(c.strays, stray{claim: c.unreleased})
	}
	c.unreleased = nil
	return nil
}
