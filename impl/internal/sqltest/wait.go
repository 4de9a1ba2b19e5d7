package sqltest

import (
	"context"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Wait starts an Acquire and returns once it has to wait. The test fails if the
// call ends first. The returned function waits for its result.
func Wait(t testing.TB, l lock.Locker, key string) func() (lock.Lease, error) {
	t.Helper()
	var lease lock.Lease
	var err error
	clk := clock.Real()
	started, done := clk.NewEvent(), clk.NewEvent()
	waited := false
	clk.Go(func() {
		defer started.Set()
		defer done.Set()
		lease, err = l.Acquire(t.Context(), key, lock.WithObserver(lock.ObserverFunc(func(_ context.Context, e lock.Event) {
			if e.Kind == lock.EventWaiting {
				waited = true
				started.Set()
			}
		})))
	})
	_ = started.Wait(context.Background(), clock.NoLimit)
	if !waited {
		t.Fatalf("Acquire did not wait: %v", err)
	}
	return func() (lock.Lease, error) {
		_ = done.Wait(context.Background(), clock.NoLimit)
		return lease, err
	}
}
