package etcdlock_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"time"

	"google.golang.org/grpc/connectivity"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func TestAcquire_outageOutlastsTheSession(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T, w *world) {
		holder := w.acquire(w.locker(etcdlock.Config{TTL: time.Minute}), "k")
		wire := newWire()
		warned := make(chan error, 100)
		l := w.locker(etcdlock.Config{TTL: 2 * time.Second}, wire.options()...)
		waiter := w.enqueue(t.Context(), l, "k", lock.WithObserver(lock.ObserverFunc(func(_ context.Context, e lock.Event) {
			if e.Kind == lock.EventWarning {
				warned <- e.Err
			}
		})))
		wire.onOpen(func(method string) error {
			if method == "LeaseKeepAlive" {
				return errCut
			}
			return nil
		})
		wire.onSend(func(context.Context, string, func(context.Context) error) error { return errCut })
		w.eventually("the waiter's session runs out", func() bool { return len(w.keys("k/")) == 1 })
		_ = await(t, "a warning", warned)
		wire.onOpen(nil)
		wire.onSend(nil)
		w.release(holder)
		if got := await(t, "the grant", waiter); got.err != nil {
			t.Error(got.err)
		}
	})
}

// silentStore has watches that never report anything, and fails one renewal on demand.
type silentStore struct {
	etcdlock.Store
	waiting, fail atomic.Bool
}

func (s *silentStore) Watch(context.Context, string) (etcdlock.Watch, error) { return s, nil }

func (s *silentStore) Close() {}

func (s *silentStore) WaitDeleted(ctx context.Context) error {
	s.waiting.Store(true)
	<-ctx.Done()
	return ctx.Err()
}

func (s *silentStore) KeepAlive(ctx context.Context, id etcdlock.LeaseID) (time.Duration, error) {
	if s.fail.Swap(false) {
		return 0, context.DeadlineExceeded
	}
	return s.Store.KeepAlive(ctx, id)
}

func TestAcquire_silentMember(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T, w *world) {
		holder := w.acquire(w.locker(etcdlock.Config{}), "k")
		store := &silentStore{Store: etcdlock.NewStore(w.client)}
		l, err := etcdlock.NewOnStore(store, etcdlock.Config{TTL: 4 * time.Second})
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		waiter := w.enqueue(t.Context(), l, "k")
		w.eventually("the waiter relies on its watch", store.waiting.Load)
		w.release(holder)
		store.fail.Store(true)
		if got := await(t, "the grant", waiter); got.err != nil {
			t.Error(got.err)
		}
	})
}

func TestTryAcquire_heldOrOutage(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T, w *world) {
		l, err := etcdlock.New(w.client, etcdlock.Config{RequestTimeout: time.Second})
		if err != nil {
			t.Fatal(err)
		}
		defer l.Close()
		w.acquire(l, "k")
		if _, err := l.TryAcquire(t.Context(), "k"); !errors.Is(err, lock.ErrHeld) {
			t.Errorf("TryAcquire = %v, want ErrHeld", err)
		}
		w.stopServer()
		w.client.ActiveConnection().WaitForStateChange(t.Context(), connectivity.Ready)
		if _, err := l.TryAcquire(t.Context(), "k"); err == nil || errors.Is(err, lock.ErrHeld) || errors.Is(err, lock.ErrUnknownOutcome) {
			t.Errorf("TryAcquire without a connection = %v", err)
		}
	})
}

func TestRelease_contextEnds(t *testing.T) {
	t.Parallel()
	inVirtualTime(t, func(t *testing.T, w *world) {
		wire := newWire()
		lease := w.acquire(w.locker(etcdlock.Config{TTL: time.Minute}, wire.options()...), "k")
		ctx, cancel := context.WithCancel(t.Context())
		returned := make(chan struct{})
		wire.onSend(func(ctx context.Context, _ string, send func(context.Context) error) error {
			cancel()
			select {
			case <-returned:
			case <-ctx.Done():
			}
			return send(ctx)
		})
		if err := lease.Release(ctx); !errors.Is(err, lock.ErrUnknownOutcome) {
			t.Errorf("Release = %v, want ErrUnknownOutcome", err)
		}
		close(returned)
		w.eventually("the key is deleted", func() bool { return len(w.keys("k/")) == 0 })
	})
}
