package locktest

import (
	"errors"
	"fmt"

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
		e.released(second),
	)
}
