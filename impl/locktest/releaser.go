package locktest

import (
	"errors"
	"fmt"
	"io"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// releaseAs checks lockers that implement lock.Releaser; others pass.
func releaseAs(e *env) error {
	worker := e.client()
	r, ok := worker.(lock.Releaser)
	if !ok {
		return nil
	}
	ctx, cancel := e.ctx()
	defer cancel()
	first, err := e.acquire(e.client(), key)
	if err != nil {
		return err
	}
	defer first.Release(ctx) //nolint:errcheck // only stops its renewal
	if err := wantErr("ReleaseAs without an owner", r.ReleaseAs(ctx, key, ""), lock.ErrInvalid); err != nil {
		return err
	}
	if err := r.ReleaseAs(ctx, key, first.Owner()); err != nil {
		return fmt.Errorf("ReleaseAs with the holder's owner id: %w", err)
	}
	second, err := worker.TryAcquire(ctx, key)
	if err != nil {
		return fmt.Errorf("TryAcquire after ReleaseAs: %w", err)
	}
	return errors.Join(
		wantErr("ReleaseAs with an old owner id", r.ReleaseAs(ctx, key, first.Owner()), lock.ErrNotHeld),
		e.release(second),
	)
}

// handedOver checks leases that support lock.HandOver; others pass.
func handedOver(e *env) error {
	producer, worker := e.client(), e.client()
	closer, canClose := producer.(io.Closer)
	releaser, canRelease := worker.(lock.Releaser)
	if !canClose || !canRelease {
		return nil
	}
	lease, err := e.acquire(producer, key)
	if err != nil {
		return err
	}
	if err := lock.HandOver(lease); errors.Is(err, lock.ErrInvalid) {
		return e.release(lease)
	} else if err != nil {
		return fmt.Errorf("HandOver: %w", err)
	}
	if err := closer.Close(); err != nil {
		return fmt.Errorf("Close: %w", err)
	}
	ctx, cancel := e.ctx()
	defer cancel()
	if err := releaser.ReleaseAs(ctx, key, lease.Owner()); err != nil {
		return fmt.Errorf("ReleaseAs after HandOver and Close: %w", err)
	}
	return nil
}
