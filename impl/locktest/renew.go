package locktest

import (
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// renewReleased checks leases that implement lock.Renewer; others pass.
func renewReleased(e *env) error {
	lease, err := e.acquire(e.client(), key)
	if err != nil {
		return err
	}
	r, ok := lease.(lock.Renewer)
	if !ok {
		return e.release(lease)
	}
	ctx, cancel := e.ctx()
	defer cancel()
	if err := r.Renew(ctx); err != nil {
		return fmt.Errorf("Renew of a held lease = %w, want nil", err)
	}
	if err := e.release(lease); err != nil {
		return err
	}
	return e.staysEnded(lease, r)
}

// renewLost checks leases that implement lock.Renewer; others pass.
func renewLost(e *env) error {
	lease, err := e.acquire(e.client(), key, lock.WithFixedLease(e.caps.TTL))
	if err != nil {
		return err
	}
	r, ok := lease.(lock.Renewer)
	if !ok {
		return e.release(lease)
	}
	if err := e.awaitLoss(lease, e.lossLimit()); err != nil {
		return err
	}
	return e.staysEnded(lease, r)
}

// staysEnded renews an ended lease before, during and after a successor's hold.
func (e *env) staysEnded(lease lock.Lease, r lock.Renewer) error {
	renew := func(when string) error {
		ctx, cancel := e.ctx()
		defer cancel()
		err := r.Renew(ctx)
		if lease.Err() == nil || !ended(lease) {
			return fmt.Errorf("Renew revived an ended lease %s", when)
		}
		return wantErr("Renew of an ended lease "+when, err, lock.ErrNotHeld)
	}
	if err := renew("without a successor"); err != nil {
		return err
	}
	other := e.client()
	next, err := e.acquire(other, key)
	if err != nil {
		return err
	}
	return errors.Join(
		renew("while its successor holds the lock"),
		e.release(next),
		renew("after its successor's release"),
		e.wantFree(other, "after Renew of an ended lease"),
	)
}

func noRenewal(e *env) error {
	lease, err := e.acquire(e.client(), key)
	if err != nil {
		return err
	}
	if err := e.awaitLoss(lease, e.lossLimit()); err != nil {
		return fmt.Errorf("NoRenew is declared: %w", err)
	}
	return e.wantAcquirable("after a lease without renewal")
}
