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
	select {
	case <-a.done:
	case <-time.After(limit):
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
	select {
	case <-a.done:
	case <-time.After(waitLimit):
		return fmt.Errorf("%s did not return within %v", what, waitLimit)
	}
	if a.err == nil {
		_ = a.lease.Release(context.Background())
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

func releaseWakesWaiter(e *env) error {
	a, b := e.client(), e.client()
	lease, err := e.acquire(a, key)
	if err != nil {
		return err
	}
	ctx, cancel := e.ctx()
	defer cancel()
	waiting := e.start(ctx, b, key)
	if err := e.awaitWaiters(1); err != nil {
		return err
	}
	select {
	case <-waiting.done:
		return fmt.Errorf("Acquire of a lock that another holds returned %v", waiting.err)
	default:
	}
	if err := e.release(lease); err != nil {
		return err
	}
	if err := waiting.granted(waitLimit); err != nil {
		return err
	}
	return e.release(waiting.lease)
}

func contextOfAcquire(e *env) error {
	l := e.client()
	ctx, cancel := context.WithCancel(e.t.Context())
	lease, err := l.Acquire(ctx, key)
	cancel()
	if err != nil {
		return err
	}
	e.leases = append(e.leases, lease)
	if err := e.wantRefused(e.client(), key); err != nil {
		return fmt.Errorf("after the context of Acquire ended: %w", err)
	}
	select { // a lock that makes this mistake may make it in a goroutine
	case <-lease.Done():
		return fmt.Errorf("the lease ended with the context of Acquire: %w", lease.Err())
	case <-time.After(contextGrace):
	}
	return e.release(lease)
}

// contextGrace is how long a lease is watched after the context of its Acquire
// has ended.
const contextGrace = 10 * time.Millisecond

func cancelledWait(e *env) error {
	a, b, c := e.client(), e.client(), e.client()
	lease, err := e.acquire(a, key)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(e.t.Context())
	waiting := e.start(ctx, b, key)
	err = e.awaitWaiters(1)
	cancel()
	if err := errors.Join(err, waiting.cancelled()); err != nil {
		return err
	}
	if lease.Err() != nil {
		return fmt.Errorf("the holder lost its lease to a waiter that gave up: %w", lease.Err())
	}
	// The cancelled waiter must not delay the next client.
	if err := e.release(lease); err != nil {
		return err
	}
	return e.wantFree(c, "after a waiter has gone")
}

func endedContext(e *env) error {
	l := e.client()
	ctx, cancel := context.WithCancel(e.t.Context())
	cancel()
	for name, acquire := range map[string]func(context.Context, string, ...lock.Option) (lock.Lease, error){
		"Acquire": l.Acquire, "TryAcquire": l.TryAcquire,
	} {
		lease, err := acquire(ctx, key)
		if err == nil {
			_ = lease.Release(context.WithoutCancel(ctx))
		}
		if err := wantErr(name+" with a context that has ended", err, context.Canceled); err != nil {
			return err
		}
	}
	return nil
}

func order(e *env) error {
	if e.backend.Waiting == nil {
		e.t.Skip("Backend.Waiting is not given")
	}
	lease, err := e.acquire(e.client(), key)
	if err != nil {
		return err
	}
	ctx, cancel := e.ctx()
	defer cancel()
	var queue []*attempt
	for i := range 4 {
		queue = append(queue, e.start(ctx, e.client(), key))
		if err := e.awaitWaiters(i + 1); err != nil {
			return err
		}
	}
	for i, next := range queue {
		if err := e.release(lease); err != nil {
			return err
		}
		if err := next.granted(waitLimit); err != nil {
			return fmt.Errorf("waiter %d, whose turn it was: %w", i+1, err)
		}
		lease = next.lease
	}
	return e.release(lease)
}
