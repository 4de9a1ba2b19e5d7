package lifecycle

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// ttlHold is the [Hold] of a granted [Claim].
type ttlHold struct {
	claim Claim
	terms Terms
	lease *Lease
}

func (c *Call) startWithTTL(claim Claim, t Terms, a Answer, sent time.Time) *Lease {
	h := &ttlHold{claim: claim, terms: t}
	h.lease = c.Start(lock.GrantInfo{
		Key: c.key, Owner: t.Owner, Token: a.Token, HasToken: a.HasToken, Deadline: t.deadline(sent),
	}, h)
	h.lease.retryable.Store(!t.Resend)
	c.watchStraysAfter(h.lease, claim, t.TTL)
	if t.RenewEvery > 0 {
		h.lease.watchdog = lock.StartWatchdog(c.keeper.clk, h.lease.Grant, lock.Renewal{
			From: sent, Every: t.RenewEvery, Timeout: t.Timeout, Renew: h.lease.renewHold,
		})
	}
	return h.lease
}

// Renew implements Hold.
func (h *ttlHold) Renew(ctx context.Context) (time.Time, error) {
	deadline := h.terms.deadline(h.lease.call.keeper.clk.Now())
	held, err := h.claim.Renew(ctx)
	switch {
	case err != nil:
		return time.Time{}, err
	case !held:
		return time.Time{}, lock.ErrNotHeld
	case h.lease.Err() != nil && !h.lease.releasing.Load():
		return time.Time{}, h.undo(ctx)
	}
	return deadline, nil
}

// undo frees a lock that the server has extended for a lease that has ended on
// this side. It would otherwise stay taken for another TTL.
func (h *ttlHold) undo(ctx context.Context) error {
	if _, err := h.claim.Release(context.WithoutCancel(ctx)); err != nil {
		return fmt.Errorf("%w: clean-up failed: %w", lock.ErrNotHeld, err)
	}
	return lock.ErrNotHeld
}

// Release implements Hold. The request is sent for a lost lease too, since the
// server may still have it. It names the owner, so it cannot harm a successor.
func (h *ttlHold) Release(ctx context.Context, lost bool) error {
	released, err := h.claim.Release(ctx)
	if err != nil && h.terms.Resend && !h.claim.ChangedNothing(err) {
		released, err = h.resend(ctx, err)
	}
	if err != nil {
		h.lease.retryable.Store(true)
		err = Also(ctx.Err(), err) // see Interruptible
	}
	if lost {
		return err
	}
	return releaseError(h.claim, released, err)
}

// resend retries an unanswered release. If it finds nothing although the lease
// cannot have run out, only the first answer was lost. If it fails, the first error
// counts: that the second request was never sent says nothing about the first.
func (h *ttlHold) resend(ctx context.Context, first error) (bool, error) {
	released, err := h.claim.Release(ctx)
	if err != nil {
		return false, fmt.Errorf("%w; tried again: %v", first, err)
	}
	return released || h.lease.beforeDeadline(), nil
}

// ReleaseAs releases a grant of another process, with the errors of lock.Releaser.
func (k *Keeper) ReleaseAs(ctx context.Context, key string, claim Claim) error {
	defer k.exit()
	if !k.enter() {
		return k.Describe("release", key, lock.ErrClosed)
	}
	return k.Describe("release", key, k.Finish(ctx, func(ctx context.Context) error {
		released, err := claim.Release(ctx)
		return releaseError(claim, released, err)
	}))
}

// releaseError turns the answer to a release into the error of the contract.
func releaseError(claim Claim, released bool, err error) error {
	switch {
	case err != nil && !claim.ChangedNothing(err):
		return fmt.Errorf("%w, it may last until its time runs out: %w", lock.ErrUnknownOutcome, err)
	case err == nil && !released:
		return lock.ErrNotHeld
	}
	return err
}
