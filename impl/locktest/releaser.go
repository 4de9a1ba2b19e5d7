package locktest

import (
	"errors"
	"io"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// releaseAs checks lockers that implement lock.Releaser; others pass.
func releaseAs(e *env) {
	worker := e.client()
	r, ok := worker.(lock.Releaser)
	if !ok {
		return
	}
	ctx := e.ctx()
	first := e.mustAcquire(e.client(), key)
	defer first.Release(ctx) //nolint:errcheck // only stops its renewal
	must(wantErr("ReleaseAs without an owner", r.ReleaseAs(ctx, key, ""), lock.ErrInvalid))
	mustIn("ReleaseAs with the holder's owner id", r.ReleaseAs(ctx, key, first.Owner()))
	second, err := worker.TryAcquire(ctx, key)
	mustIn("TryAcquire after ReleaseAs", err)
	must(
		wantErr("ReleaseAs with an old owner id", r.ReleaseAs(ctx, key, first.Owner()), lock.ErrNotHeld),
		e.release(second),
	)
}

// handedOver checks leases that support lock.HandOver; others pass.
func handedOver(e *env) {
	producer, worker := e.client(), e.client()
	closer, canClose := producer.(io.Closer)
	releaser, canRelease := worker.(lock.Releaser)
	if !canClose || !canRelease {
		return
	}
	lease := e.mustAcquire(producer, key)
	err := lock.HandOver(lease)
	if errors.Is(err, lock.ErrInvalid) {
		must(e.release(lease))
		return
	}
	mustIn("HandOver", err)
	mustIn("Close", closer.Close())
	mustIn("ReleaseAs after HandOver and Close", releaser.ReleaseAs(e.ctx(), key, lease.Owner()))
}
