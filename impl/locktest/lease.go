package locktest

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// wantErr expects err to match want.
func wantErr(what string, err, want error) error {
	if !errors.Is(err, want) {
		return fmt.Errorf("%s = %v, want %q", what, err, want)
	}
	return nil
}

// wantRefused expects TryAcquire to fail. It releases an unexpected lease.
func (e *env) wantRefused(l lock.Locker, key string, opts ...lock.Option) error {
	ctx, cancel := e.ctx()
	defer cancel()
	lease, err := l.TryAcquire(ctx, key, opts...)
	if err == nil {
		_ = lease.Release(ctx)
		return fmt.Errorf("TryAcquire(%q) was granted a lock that another holds", key)
	}
	return wantErr("TryAcquire of a lock that another holds", err, lock.ErrNotAcquired)
}

// ended reports whether Done is closed.
func ended(lease lock.Lease) bool {
	select {
	case <-lease.Done():
		return true
	default:
		return false
	}
}

func oneLease(e *env) error {
	lease, err := e.acquire(e.client(), key)
	if err != nil {
		return err
	}
	deadline := lease.Deadline()
	switch {
	case lease.Key() != key:
		return fmt.Errorf("Key = %q, want %q", lease.Key(), key)
	case lease.Err() != nil || ended(lease):
		return fmt.Errorf("a new lease has ended: %v", lease.Err())
	case e.caps.Unbounded != deadline.IsZero():
		return fmt.Errorf("Deadline = %v, but Unbounded is %v", deadline, e.caps.Unbounded)
	case !deadline.IsZero() && time.Until(deadline) > e.caps.TTL:
		return fmt.Errorf("Deadline is %v ahead, more than the TTL of %v", time.Until(deadline), e.caps.TTL)
	}
	if err := e.release(lease); err != nil {
		return err
	}
	if !ended(lease) {
		return errors.New("Done is open after the release")
	}
	if err := wantErr("Err after the release", lease.Err(), lock.ErrReleased); err != nil {
		return err
	}
	return wantErr("a second Release", lease.Release(e.t.Context()), lock.ErrNotHeld)
}

func owners(e *env) error {
	l := e.client()
	seen := map[string]bool{"": true}
	for range 3 {
		lease, err := e.acquire(l, key)
		if err != nil {
			return err
		}
		if seen[lease.Owner()] {
			return fmt.Errorf("owner %q is empty or that of an earlier grant", lease.Owner())
		}
		seen[lease.Owner()] = true
		if err := e.release(lease); err != nil {
			return err
		}
	}
	return nil
}

func exclusion(e *env) error {
	a, b := e.client(), e.client()
	lease, err := e.acquire(a, key)
	if err != nil {
		return err
	}
	for _, l := range []lock.Locker{a, b} {
		if err := e.wantRefused(l, key); err != nil {
			return err
		}
	}
	other, err := e.acquire(b, key+":other")
	if err != nil {
		return fmt.Errorf("while another key is held: %w", err)
	}
	return e.release(lease, other)
}

func releaseTwice(e *env) error {
	lease, err := e.acquire(e.client(), key)
	if err != nil {
		return err
	}
	ctx, cancel := e.ctx()
	defer cancel()
	results := make(chan error, 2)
	for range 2 {
		go func() { results <- lease.Release(ctx) }()
	}
	first, second := <-results, <-results
	if first != nil {
		first, second = second, first
	}
	if first != nil || !errors.Is(second, lock.ErrNotHeld) {
		return fmt.Errorf("two releases of one lease returned %v and %v, want nil and %q", first, second, lock.ErrNotHeld)
	}
	return nil
}

func invalidRequests(e *env) error {
	l := e.client()
	ctx, cancel := e.ctx()
	defer cancel()
	lease, err := l.Acquire(ctx, "")
	if err == nil {
		_ = lease.Release(ctx)
	}
	if err := wantErr("Acquire with an empty key", err, lock.ErrInvalid); err != nil || e.caps.Reentrant {
		return err
	}
	if lease, err = l.TryAcquire(ctx, key, lock.WithOwner("me")); err == nil {
		_ = lease.Release(ctx)
	}
	return wantErr("TryAcquire with an owner, of a lock that is not reentrant", err, lock.ErrInvalid)
}

func reentry(e *env) error {
	a, b := e.client(), e.client()
	me, you := lock.WithOwner("locktest-me"), lock.WithOwner("locktest-you")
	outer, err := e.acquire(a, key, me)
	if err != nil {
		return err
	}
	inner, err := e.acquire(a, key, me)
	if err != nil {
		return fmt.Errorf("re-entry: %w", err)
	}
	x, _ := outer.Token()
	if y, _ := inner.Token(); x != y {
		return fmt.Errorf("re-entry changed the token from %d to %d", x, y)
	}
	for _, lease := range []lock.Lease{inner, outer} {
		if err := e.wantRefused(b, key, you); err != nil {
			return err
		}
		if err := e.release(lease); err != nil {
			return err
		}
	}
	lease, err := e.acquire(b, key, you)
	if err != nil {
		return fmt.Errorf("after the last release: %w", err)
	}
	return e.release(lease)
}

// goroutines fails if their number grows with every batch of leases and waits. Growth
// in one batch proves nothing: a connection or a session can be made at any time.
func goroutines(e *env) error {
	const batches, rounds, slack = 3, 30, 10
	a, b := e.client(), e.client()
	if err := leasesAndWaits(e, a, b, rounds); err != nil { // warm-up
		return err
	}
	first, now := runtime.NumGoroutine(), 0
	for range batches {
		before := runtime.NumGoroutine()
		if err := leasesAndWaits(e, a, b, rounds); err != nil {
			return err
		}
		steady := func() bool { now = runtime.NumGoroutine(); return now < before+slack }
		if e.eventually("", waitLimit/batches, steady) == nil {
			return nil
		}
	}
	return fmt.Errorf("%d goroutines became %d over %d leases and waits", first, now, batches*rounds)
}

// leasesAndWaits lets two clients take turns: one holds the lock, the other waits and gives up.
func leasesAndWaits(e *env, holder, waiter lock.Locker, rounds int) error {
	for range rounds {
		lease, err := e.acquire(holder, key)
		if err != nil {
			return err
		}
		ctx, cancel := context.WithCancel(e.t.Context())
		waiting := e.start(ctx, waiter, key)
		runtime.Gosched() // so that some of them start waiting
		cancel()
		if err := waiting.cancelled(); err != nil {
			return err
		}
		if err := e.release(lease); err != nil {
			return err
		}
		holder, waiter = waiter, holder
	}
	return nil
}
