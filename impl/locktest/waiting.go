package locktest

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// attempt is an Acquire in its own goroutine.
type attempt struct {
	lease  lock.Lease
	err    error
	done   chan struct{}
	cancel context.CancelFunc
	at     time.Time // when Acquire returned
}

func (e *env) start(ctx context.Context, l lock.Locker, key string) *attempt {
	a := &attempt{done: make(chan struct{})}
	ctx, a.cancel = context.WithCancel(ctx)
	e.waiting = append(e.waiting, a)
	go func() {
		defer close(a.done)
		a.lease, a.err = l.Acquire(ctx, key)
		a.at = time.Now()
	}()
	return a
}

// granted waits for the grant, up to a limit.
func (a *attempt) granted(limit time.Duration) error {
	if !closedWithin(a.done, limit) {
		return fmt.Errorf("a waiting Acquire was not granted within %v", limit)
	}
	if a.err != nil {
		return fmt.Errorf("a waiting Acquire = %w, want a lease", a.err)
	}
	return nil
}

// cancelled waits for the end of an Acquire whose context was cancelled.
func (a *attempt) cancelled() error {
	return a.failed("an Acquire whose context ended", context.Canceled)
}

// failed waits until the Acquire returns lock.ErrNotAcquired with the given cause.
func (a *attempt) failed(what string, cause error) error {
	if !closedWithin(a.done, waitLimit) {
		return fmt.Errorf("%s did not return within %v", what, waitLimit)
	}
	if refusal(a.lease, a.err) == nil {
		return fmt.Errorf("%s was granted the lock", what)
	}
	return errors.Join(wantErr(what, a.err, lock.ErrNotAcquired), wantErr(what, a.err, cause))
}

// awaitWaiters waits until the backend has n waiters, if it can tell.
func (e *env) awaitWaiters(n int) error {
	if e.backend.Waiting == nil {
		return nil
	}
	return e.eventually(fmt.Sprintf("%d waiters", n), waitLimit, func() bool { return e.backend.Waiting(e.t, key) == n })
}

func releaseWakesWaiter(e *env) {
	a, b := e.client(), e.client()
	lease := e.mustAcquire(a, key)
	waiting := e.start(e.ctx(), b, key)
	must(e.awaitWaiters(1))
	if closed(waiting.done) {
		fatalf("Acquire of a lock that another holds returned %v", waiting.err)
	}
	must(e.release(lease))
	must(waiting.granted(waitLimit))
	must(e.release(waiting.lease))
}

func contextOfAcquire(e *env) {
	l := e.client()
	ctx, cancel := context.WithCancel(e.t.Context())
	lease, err := l.Acquire(ctx, key)
	cancel()
	must(err)
	e.leases = append(e.leases, lease)
	mustIn("after the context of Acquire ended", e.wantRefused(e.client(), key))
	if closedWithin(lease.Done(), contextGrace) { // a lock that makes this mistake may make it in a goroutine
		fatalf("the lease ended with the context of Acquire: %w", lease.Err())
	}
	must(e.release(lease))
}

// contextGrace is how long a lease is watched after the context of its Acquire
// has ended.
const contextGrace = 10 * time.Millisecond

func cancelledWait(e *env) {
	a, b, c := e.client(), e.client(), e.client()
	lease := e.mustAcquire(a, key)
	waiting := e.start(e.t.Context(), b, key)
	err := e.awaitWaiters(1)
	waiting.cancel()
	must(err, waiting.cancelled())
	if lease.Err() != nil {
		fatalf("the holder lost its lease to a waiter that gave up: %w", lease.Err())
	}
	must(e.release(lease))
	must(e.wantFreeAfter(waiting, c, "after a waiter has gone"))
}

func endedContext(e *env) {
	l := e.client()
	ctx, cancel := context.WithCancel(e.t.Context())
	cancel()
	must(wantErr("Acquire with a context that has ended", refusal(l.Acquire(ctx, key)), context.Canceled))
	must(wantErr("TryAcquire with a context that has ended", refusal(l.TryAcquire(ctx, key)), context.Canceled))
}

func order(e *env) {
	if e.backend.Waiting == nil {
		e.t.Skip("Backend.Waiting is not given")
	}
	lease := e.mustAcquire(e.client(), key)
	var queue []*attempt
	for i := range 4 {
		queue = append(queue, e.start(e.ctx(), e.client(), key))
		must(e.awaitWaiters(i + 1))
	}
	for i, next := range queue {
		must(e.release(lease))
		mustIn(fmt.Sprintf("waiter %d, whose turn it was", i+1), next.granted(waitLimit))
		lease = next.lease
	}
	must(e.release(lease))
}
