package locktest

import (
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// awaitLoss waits for a lease to end without a release.
func (e *env) awaitLoss(lease lock.Lease, limit time.Duration) error {
	if !closedWithin(lease.Done(), limit) {
		return fmt.Errorf("Done was not closed within %v", limit)
	}
	if errors.Is(lease.Err(), lock.ErrLost) || errors.Is(lease.Err(), lock.ErrSessionExpired) {
		return nil
	}
	return fmt.Errorf("Err = %v, want %q or %q", lease.Err(), lock.ErrLost, lock.ErrSessionExpired)
}

// lossLimit is how long a lease may take to notice its loss. It allows for the late timers
// of a busy machine.
func (e *env) lossLimit() time.Duration { return e.caps.TTL + e.caps.TTL/2 + time.Second }

// takeoverLimit is how long a waiter may take to get past a dead holder or waiter.
func (e *env) takeoverLimit() time.Duration { return e.caps.TTL + e.caps.grace() + e.lossLimit() }

func expiry(e *env) {
	a, b := e.client(), e.client()
	begin := time.Now()
	lease := e.mustAcquire(a, key, lock.WithFixedLease(e.caps.TTL))
	if d := lease.Deadline(); d.IsZero() || d.After(time.Now().Add(e.caps.TTL)) {
		fatalf("the deadline of a lease of %v is %v after the request", e.caps.TTL, d.Sub(begin))
	}
	next := e.start(e.ctx(), b, key)
	must(e.awaitLoss(lease, e.lossLimit()))
	mustIn("after a lease without renewal", next.granted(e.takeoverLimit()))
	if next.at.Before(lease.Deadline()) {
		fatalf("the lock was passed on %v before the deadline of its holder", lease.Deadline().Sub(next.at))
	}
	must(e.release(next.lease))
}

func lateRelease(e *env) {
	a, b := e.client(), e.client()
	lease := e.mustAcquire(a, key, lock.WithFixedLease(e.caps.TTL))
	must(e.awaitLoss(lease, e.lossLimit()))
	next := e.mustAcquire(b, key)
	must(wantErr("Release of a lease that has ended", lease.Release(e.t.Context()), lock.ErrNotHeld))
	mustIn("after the late release of the one before", e.wantRefused(a, key))
	must(e.release(next))
}

func renewal(e *env) {
	lease := e.mustAcquire(e.client(), key)
	first := lease.Deadline()
	if closedWithin(lease.Done(), 3*e.caps.TTL+e.caps.TTL/2) {
		fatalf("a lease that should be renewed ended: %w", lease.Err())
	}
	if !e.caps.Unbounded && !lease.Deadline().After(first) {
		fatalf("renewal did not move the deadline")
	}
	mustIn("after more than three TTLs of renewal", e.wantRefused(e.client(), key))
	must(e.release(lease))
}

func crashedHolder(e *env) {
	a, crash := e.crashableClient()
	b := e.client()
	lease := e.mustAcquire(a, key)
	crash()
	next := e.start(e.ctx(), b, key)
	mustIn("after its holder crashed", next.granted(e.takeoverLimit()))
	if d := lease.Deadline(); !d.IsZero() && next.at.Before(d) {
		fatalf("the lock was passed on %v before the crashed holder's deadline", d.Sub(next.at))
	}
	// A crashed client may only be cut off, so its lease must end locally.
	mustIn("on the side of the crashed holder", e.awaitLoss(lease, e.lossLimit()))
	must(wantErr("Release of the crashed holder", lease.Release(e.t.Context()), lock.ErrNotHeld))
	must(e.release(next.lease))
}

func crashedWaiter(e *env) {
	a, c := e.client(), e.client()
	b, crash := e.crashableClient()
	lease := e.mustAcquire(a, key)
	ctx := e.ctx()
	dead := e.start(ctx, b, key)
	must(e.awaitWaiters(1))
	crash()
	next := e.start(ctx, c, key)
	must(e.release(lease))
	mustIn("behind a waiter that crashed", next.granted(e.takeoverLimit()))
	dead.cancel()
	<-dead.done
	if dead.err == nil {
		fatalf("a crashed waiter was granted the lock")
	}
	must(e.release(next.lease))
}

func tokens(e *env) {
	clients := []lock.Locker{e.client(), e.client()}
	var last lock.Token
	for i := range 6 {
		lease := e.mustAcquire(clients[i%2], key)
		token, ok := lease.Token()
		if !ok {
			fatalf("a lease has no token")
		}
		if token <= last {
			fatalf("token %d came after %d", token, last)
		}
		last = token
		must(e.release(lease))
	}
}

func noTokens(e *env) {
	lease := e.mustAcquire(e.client(), key)
	if token, ok := lease.Token(); ok {
		fatalf("a lease has token %d, but Fencing is not declared", token)
	}
	must(e.release(lease))
}
