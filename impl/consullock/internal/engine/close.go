package engine

import (
	"context"
	"errors"
	"slices"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Close ends all waits with lock.ErrClosed, releases all leases and destroys the
// sessions. Closing again does nothing.
func (en *Engine) Close() error {
	if en.closed.Swap(true) {
		return nil
	}
	var results []func() error
	for _, s := range en.sessions() {
		for _, h := range en.granted(s) {
			results = append(results, en.startRelease(h.lease))
		}
	}
	errs := []error{en.keeper.Close()}
	for _, result := range results {
		if err := result(); !errors.Is(err, lock.ErrNotHeld) {
			errs = append(errs, err)
		}
	}
	for _, s := range en.sessions() {
		s.grant.End(lock.ErrReleased)
	}
	en.destroyEnded(context.Background())
	return errors.Join(errs...)
}

// startRelease ends l with lock.ErrReleased, before the Keeper can end it as lost. The
// returned function waits for the server's answer.
func (en *Engine) startRelease(l *lifecycle.Lease) func() error {
	ctx, done := context.Background(), en.clk.NewEvent()
	var err error
	en.clk.Go(func() {
		defer done.Set()
		err = l.Release(ctx)
	})
	_ = l.Ended().Wait(ctx, clock.NoLimit) // Release ends it before it sends anything
	return func() error {
		_ = done.Wait(ctx, clock.NoLimit) // every request has a timeout
		return err
	}
}

func (en *Engine) sessions() []*session {
	en.mu.Lock()
	defer en.mu.Unlock()
	return slices.Clone(en.live)
}
