package locktest

import (
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// renewReleased checks leases that implement lock.Renewer; others pass.
func renewReleased(e *env) {
	lease := e.mustAcquire(e.client(), key)
	r, ok := lease.(lock.Renewer)
	if !ok {
		must(e.release(lease))
		return
	}
	if err := r.Renew(e.ctx()); err != nil {
		fatalf("Renew of a held lease = %w, want nil", err)
	}
	must(e.release(lease))
	e.staysEnded(lease, r)
}

// renewLost checks leases that implement lock.Renewer; others pass.
func renewLost(e *env) {
	lease := e.mustAcquire(e.client(), key, lock.WithFixedLease(e.caps.TTL))
	r, ok := lease.(lock.Renewer)
	if !ok {
		must(e.release(lease))
		return
	}
	must(e.awaitLoss(lease, e.lossLimit()))
	e.staysEnded(lease, r)
}

// staysEnded renews an ended lease before, during and after a successor's hold.
func (e *env) staysEnded(lease lock.Lease, r lock.Renewer) {
	renew := func(when string) error {
		err := r.Renew(e.ctx())
		if lease.Err() == nil || !closed(lease.Done()) {
			return fmt.Errorf("Renew revived an ended lease %s", when)
		}
		return wantErr("Renew of an ended lease "+when, err, lock.ErrNotHeld)
	}
	must(renew("without a successor"))
	other := e.client()
	next := e.mustAcquire(other, key)
	must(
		renew("while its successor holds the lock"),
		e.release(next),
		renew("after its successor's release"),
		e.wantFree(other, "after Renew of an ended lease"),
	)
}

func noRenewal(e *env) {
	lease := e.mustAcquire(e.client(), key)
	mustIn("NoRenew is declared", e.awaitLoss(lease, e.lossLimit()))
	must(e.wantAcquirable("after a lease without renewal"))
}
