package redislock_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
)

func TestRedlock_waitsThroughAnOutage(t *testing.T) {
	fiveInVirtualTime(t, func(t *testing.T, all nodes) {
		l, wires := all.redlock(redislock.Config{})
		if err := l.Ping(t.Context()); err != nil {
			t.Fatal(err)
		}
		down(wires, 3)
		if _, err := l.TryAcquire(t.Context(), key); err == nil || errors.Is(err, lock.ErrHeld) {
			t.Errorf("TryAcquire = %v, want an error other than ErrHeld", err)
		}
		var warned warnings
		waiting := start(t.Context(), l, lock.WithObserver(&warned))
		<-time.After(5 * time.Second)
		if n := len(wires[4].requests()); n > 25 || warned.text() == "" {
			t.Errorf("%d requests in 5s with the warning %q, want at most 25 and a warning", n, warned.text())
		}
		down(wires, 2)
		release(t, waiting.granted(t))
	})
}

// The release that undoes a failed attempt may arrive after the next grant.
func TestRedlock_lateUndoSparesTheNextGrant(t *testing.T) {
	fiveInVirtualTime(t, func(t *testing.T, all nodes) {
		l, wires := all.redlock(redislock.Config{})
		for _, s := range all[:3] {
			s.admin.Set(t.Context(), key, "other", time.Second)
		}
		undone := make(chan string, 1)
		wires[4].fail(func(_ context.Context, name string, send func() error) error {
			if name != "release.lua" {
				return send()
			}
			wires[4].fail(nil)
			undone <- all[4].owner(key)
			return errReset
		})
		lease := acquire(t, l)
		if err := l.ReleaseAs(t.Context(), key, <-undone); !errors.Is(err, lock.ErrNotHeld) {
			t.Errorf("the late release = %v, want ErrNotHeld", err)
		}
		release(t, lease)
	})
}
