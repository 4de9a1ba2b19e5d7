package redislock_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/impl/redislock/antipattern"
)

// readWrite is what the right and the wrong read-write lock have in common.
type readWrite interface {
	Reader() lock.Locker
	Writer() lock.Locker
}

func TestTwoUpgradesWaitForEachOther(t *testing.T) {
	const limit = 5 * time.Minute // ten TTLs, so that no expiry can end the deadlock
	for name, c := range map[string]struct {
		construct func(redislock.Client) (readWrite, error)
		waits     bool // instead of being refused at once, with redislock.ErrUpgrade
	}{
		"WaitingUpgrade": {func(rdb redislock.Client) (readWrite, error) {
			return antipattern.NewWaitingUpgrade(rdb, redislock.Config{})
		}, true},
		"ReadWrite": {func(rdb redislock.Client) (readWrite, error) {
			return redislock.NewReadWrite(rdb, redislock.Config{})
		}, false},
	} {
		t.Run(name, func(t *testing.T) {
			inWrongWorld(t, func(t *testing.T, w *wrongWorld) {
				rw, err := c.construct(w.client(nil))
				if err != nil {
					t.Fatal(err)
				}
				closeWithTest(t, rw)
				first, second := acquire(t, rw.Reader(), alice), acquire(t, rw.Reader(), bob)
				start := time.Now()
				done := make(chan error)
				for _, me := range []lock.Option{alice, bob} {
					go func() { done <- upgrade(t, rw, me, limit) }()
				}
				for range 2 {
					if err := <-done; !errors.Is(err, lock.ErrNotAcquired) || errors.Is(err, redislock.ErrUpgrade) == c.waits {
						t.Errorf("upgrade: %v", err)
					}
				}
				if waited := time.Since(start); (waited == limit) != c.waits {
					t.Errorf("waited for %v", waited)
				}
				release(t, first)
				if err := upgrade(t, rw, bob, 0); (err == nil) != c.waits {
					t.Errorf("upgrade of the only reader: %v", err)
				}
				release(t, second)
			})
		})
	}
}

func TestAWaitingUpgradeIsToldThatTheOtherReaderLeaves(t *testing.T) {
	inWrongWorld(t, func(t *testing.T, w *wrongWorld) {
		rw, err := antipattern.NewWaitingUpgrade(w.client(nil), redislock.Config{Poll: time.Hour})
		if err != nil {
			t.Fatal(err)
		}
		first, second := acquire(t, rw.Reader(), alice), acquire(t, rw.Reader(), bob)
		start := time.Now()
		done := make(chan error)
		go func() { done <- upgrade(t, rw, bob, time.Hour) }()
		pass(time.Second)
		release(t, first)
		if err := <-done; err != nil || time.Since(start) != time.Second {
			t.Errorf("upgrade after %v: %v", time.Since(start), err)
		}
		release(t, second)
	})
}

// upgrade asks to write for the given time at most, or once, and gives it back.
func upgrade(t *testing.T, rw readWrite, owner lock.Option, patience time.Duration) error {
	ask, ctx := rw.Writer().TryAcquire, t.Context()
	if patience > 0 {
		limited, cancel := context.WithTimeout(ctx, patience)
		defer cancel()
		ask, ctx = rw.Writer().Acquire, limited
	}
	lease, err := ask(ctx, key, owner)
	if err != nil {
		return err
	}
	return lease.Release(t.Context())
}

func TestACountedPermitDiesWithItsHolder(t *testing.T) {
	const permits = 2
	for name, c := range map[string]struct {
		construct maker
		comesBack bool
	}{
		"CountedPermits": {as(func(rdb redislock.Client, cfg redislock.Config) (lock.Locker, error) {
			return antipattern.NewCountedPermits(rdb, permits, cfg)
		}), false},
		"Semaphore": {as(func(rdb redislock.Client, cfg redislock.Config) (lock.Locker, error) {
			return redislock.NewSemaphore(rdb, permits, cfg)
		}), true},
	} {
		t.Run(name, func(t *testing.T) {
			inWrongWorld(t, func(t *testing.T, w *wrongWorld) {
				cfg := redislock.Config{TTL: time.Second}
				lives := w.lock(c.construct, cfg, nil)
				held := acquire(t, lives)
				dies := cfg
				dies.NoRenew = true
				acquire(t, w.lock(c.construct, dies, nil))
				if _, err := lives.TryAcquire(t.Context(), key); !errors.Is(err, lock.ErrNotAcquired) {
					t.Fatalf("a third of two permits: %v", err)
				}
				pass(time.Minute)
				lease, err := lives.TryAcquire(t.Context(), key)
				if (err == nil) != c.comesBack {
					t.Errorf("a minute after the holder has died: %v", err)
				}
				if err == nil {
					_ = lease.Release(t.Context())
				}
				if err := held.Release(t.Context()); err != nil {
					t.Error(err)
				}
			})
		})
	}
}
