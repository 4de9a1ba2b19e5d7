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
	ctx, cancel := context.WithCancel(e.ctx())
	defer cancel()
	err := refusal(l.TryAcquire(ctx, key, opts...))
	if err == nil {
		return fmt.Errorf("TryAcquire(%q) was granted a lock that another holds", key)
	}
	return wantErr("TryAcquire of a lock that another holds", err, lock.ErrNotAcquired)
}

// closed reports whether c is closed.
func closed(c <-chan struct{}) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}

// closedWithin waits until c is closed, and reports false if limit passes first.
func closedWithin(c <-chan struct{}, limit time.Duration) bool {
	select {
	case <-c:
		return true
	case <-time.After(limit):
		return false
	}
}

func oneLease(e *env) {
	lease := e.mustAcquire(e.client(), key)
	deadline := lease.Deadline()
	switch {
	case lease.Key() != key:
		fatalf("Key = %q, want %q", lease.Key(), key)
	case lease.Err() != nil || closed(lease.Done()):
		fatalf("a new lease has ended: %v", lease.Err())
	case e.caps.Unbounded != deadline.IsZero():
		fatalf("Deadline = %v, but Unbounded is %v", deadline, e.caps.Unbounded)
	case !deadline.IsZero() && time.Until(deadline) > e.caps.TTL:
		fatalf("Deadline is %v ahead, more than the TTL of %v", time.Until(deadline), e.caps.TTL)
	}
	must(e.release(lease))
	if !closed(lease.Done()) {
		fatalf("Done is open after the release")
	}
	must(wantErr("Err after the release", lease.Err(), lock.ErrReleased))
	must(wantErr("a second Release", lease.Release(e.t.Context()), lock.ErrNotHeld))
}

func owners(e *env) {
	l := e.client()
	seen := map[string]bool{"": true}
	for range 3 {
		lease := e.mustAcquire(l, key)
		if seen[lease.Owner()] {
			fatalf("owner %q is empty or that of an earlier grant", lease.Owner())
		}
		seen[lease.Owner()] = true
		must(e.release(lease))
	}
}

func exclusion(e *env) {
	a, b := e.client(), e.client()
	lease := e.mustAcquire(a, key)
	must(e.wantRefused(a, key))
	must(e.wantRefused(b, key))
	other, err := e.acquire(b, key+":other")
	mustIn("while another key is held", err)
	must(e.release(lease, other))
}

func releaseTwice(e *env) {
	lease := e.mustAcquire(e.client(), key)
	results := make(chan error, 2)
	for range 2 {
		go func() { results <- lease.Release(e.ctx()) }()
	}
	first, second := <-results, <-results
	if first != nil {
		first, second = second, first
	}
	if first != nil || !errors.Is(second, lock.ErrNotHeld) {
		fatalf("two releases of one lease returned %v and %v, want nil and %q", first, second, lock.ErrNotHeld)
	}
}

func invalidRequests(e *env) {
	l := e.client()
	must(wantErr("Acquire with an empty key", refusal(l.Acquire(e.ctx(), "")), lock.ErrInvalid))
	if !e.caps.Reentrant {
		err := refusal(l.TryAcquire(e.ctx(), key, lock.WithOwner("me")))
		must(wantErr("TryAcquire with an owner, of a lock that is not reentrant", err, lock.ErrInvalid))
	}
}

func reentry(e *env) {
	a, b := e.client(), e.client()
	me, you := lock.WithOwner("locktest-me"), lock.WithOwner("locktest-you")
	outer := e.mustAcquire(a, key, me)
	inner, err := e.acquire(a, key, me)
	mustIn("re-entry", err)
	x, _ := outer.Token()
	if y, _ := inner.Token(); x != y {
		fatalf("re-entry changed the token from %d to %d", x, y)
	}
	for _, lease := range []lock.Lease{inner, outer} {
		must(e.wantRefused(b, key, you))
		must(e.release(lease))
	}
	lease, err := e.acquire(b, key, you)
	mustIn("after the last release", err)
	must(e.release(lease))
}

// goroutines fails if their number grows with every batch of leases and waits. Growth
// in one batch proves nothing: a connection or a session can be made at any time.
func goroutines(e *env) {
	const batches, rounds, slack = 3, 30, 10
	a, b := e.client(), e.client()
	leasesAndWaits(e, a, b, rounds) // warm-up
	first, now := runtime.NumGoroutine(), 0
	for range batches {
		before := runtime.NumGoroutine()
		leasesAndWaits(e, a, b, rounds)
		steady := func() bool { now = runtime.NumGoroutine(); return now < before+slack }
		if e.eventually("", waitLimit/batches, steady) == nil {
			return
		}
	}
	fatalf("%d goroutines became %d over %d leases and waits", first, now, batches*rounds)
}

// leasesAndWaits lets two clients take turns: one holds the lock, the other waits and gives up.
func leasesAndWaits(e *env, holder, waiter lock.Locker, rounds int) {
	for range rounds {
		lease := e.mustAcquire(holder, key)
		waiting := e.start(e.t.Context(), waiter, key)
		runtime.Gosched() // so that some of them start waiting
		waiting.cancel()
		must(waiting.cancelled())
		must(e.release(lease))
		holder, waiter = waiter, holder
	}
}
