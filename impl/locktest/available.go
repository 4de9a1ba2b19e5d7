package locktest

import (
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// refusal returns the error of a call that should fail. It releases an unexpected lease.
func refusal(lease lock.Lease, err error) error {
	if err == nil {
		_ = lease.Release(context.Background()) // the caller reports the grant
	}
	return err
}

// wantFree expects the lock to be free before a leftover grant could expire.
func (e *env) wantFree(l lock.Locker, when string) error {
	var lease lock.Lease
	err := e.eventually("the lock is free "+when, e.caps.TTL/2, func() bool {
		var err error
		lease, err = l.TryAcquire(e.t.Context(), key)
		return err == nil
	})
	if err != nil {
		return err
	}
	return e.release(lease)
}

// wantFreeAfter is like wantFree, for a waiter that has gone. If its error says that a request
// may still take the lock, the next client may have to wait for that grant to expire.
func (e *env) wantFreeAfter(gone *attempt, l lock.Locker, when string) error {
	if closed(gone.done) && errors.Is(gone.err, lock.ErrUnknownOutcome) {
		return e.wantAcquirable(when)
	}
	return e.wantFree(l, when)
}

// wantAcquirable expects a new client to get the lock by waiting.
func (e *env) wantAcquirable(when string) error {
	lease, err := e.acquire(e.client(), key)
	if err != nil {
		return fmt.Errorf("%s: %w", when, err)
	}
	return e.release(lease)
}

func heldError(e *env) {
	a, b := e.client(), e.client()
	lease := e.mustAcquire(a, key)
	ctx := e.ctx()
	must(
		wantErr("TryAcquire of a lock that the same client holds", refusal(a.TryAcquire(ctx, key)), lock.ErrHeld),
		wantErr("TryAcquire of a lock that another client holds", refusal(b.TryAcquire(ctx, key)), lock.ErrHeld),
		e.release(lease),
	)
}

func outageError(e *env) {
	l, crash := e.crashableClient()
	crash()
	ctx, cancel := context.WithTimeout(e.t.Context(), e.caps.TTL)
	defer cancel()
	if err := refusal(l.TryAcquire(ctx, key)); !errors.Is(err, lock.ErrNotAcquired) || errors.Is(err, lock.ErrHeld) {
		fatalf("TryAcquire in an outage = %v, want %q without %q", err, lock.ErrNotAcquired, lock.ErrHeld)
	}
}
