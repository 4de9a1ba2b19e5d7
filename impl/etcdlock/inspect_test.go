package etcdlock_test

import (
	"errors"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func TestFree_holder(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T, w *world) {
		l := w.locker(etcdlock.Config{TTL: 5 * time.Second})
		lease := w.acquire(l, "k")
		w.acquire(l, "k/nested")
		waiter := w.enqueue(t.Context(), l, "k")
		state, err := l.Inspect(t.Context(), "k")
		if err != nil || len(state.Holders) != 1 || len(state.Waiters) != 1 {
			t.Fatalf("Inspect = %+v, %v", state, err)
		}
		h := state.Holders[0]
		if token, _ := lease.Token(); h.Owner != lease.Owner() || h.Token != token || !h.HasRemaining {
			t.Errorf("holder = %+v", h)
		}
		for _, want := range []error{nil, lock.ErrNotHeld} {
			if err := l.Free(t.Context(), "k", h); !errors.Is(err, want) {
				t.Fatalf("Free = %v, want %v", err, want)
			}
		}
		got := await(t, "the grant", waiter)
		if got.err != nil || got.lease.Owner() != state.Waiters[0] {
			t.Fatalf("Acquire = %+v, want owner %s", got, state.Waiters[0])
		}
		await(t, "the holder notices", lease.Done())
		w.release(got.lease)
	})
}
