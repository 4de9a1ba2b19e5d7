package locktest

import (
	"context"
	"errors"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

func releaseWithEndedContext(e *env) {
	var opts []lock.Option
	if timed(e.caps) { // expiry must not look like a release
		opts = append(opts, lock.WithFixedLease(2*waitLimit))
	}
	lease := e.mustAcquire(e.client(), key, opts...)
	ctx, cancel := context.WithCancel(e.t.Context())
	cancel()
	if err := lease.Release(ctx); err != nil && !errors.Is(err, lock.ErrUnknownOutcome) {
		fatalf("Release with an ended context = %w, want nil or %q", err, lock.ErrUnknownOutcome)
	}
	must(
		wantErr("Err after the release", lease.Err(), lock.ErrReleased),
		e.wantAcquirable("after Release with an ended context"),
	)
}

// closing runs a check with a client that can be closed.
func closing(run func(*env, lock.Client)) func(*env) {
	return func(e *env) {
		l, ok := e.client().(lock.Client)
		if !ok {
			fatalf("Closes is declared, but the locker is not an io.Closer")
		}
		run(e, l)
	}
}

func closeHolder(e *env, l lock.Client) {
	other := e.client()
	lease := e.mustAcquire(l, key)
	if err := errors.Join(l.Close(), l.Close()); err != nil {
		fatalf("Close, called twice = %w, want nil", err)
	}
	if !closed(lease.Done()) {
		fatalf("Done is open after Close")
	}
	must(
		e.wantFree(other, "after Close"),
		wantErr("Release after Close", lease.Release(e.t.Context()), lock.ErrNotHeld),
		e.start(e.t.Context(), l, key).failed("an Acquire after Close", lock.ErrClosed),
	)
}

func closeWaiter(e *env, l lock.Client) {
	other := e.client()
	lease := e.mustAcquire(other, key)
	var r recorder
	waiting := e.start(e.t.Context(), lock.Observe(l, &r), key)
	err := e.awaitWaiters(1)
	if err == nil && e.caps.Events {
		err = e.awaitEvent(&r, lock.EventWaiting)
	}
	must(
		err,
		l.Close(),
		waiting.failed("an Acquire whose locker was closed", lock.ErrClosed),
		e.release(lease),
		e.wantFreeAfter(waiting, other, "after a waiter was closed"),
	)
}
