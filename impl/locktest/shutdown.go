package locktest

import (
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

func releaseWithEndedContext(e *env) error {
	var opts []lock.Option
	if timed(e.caps) { // expiry must not look like a release
		opts = append(opts, lock.WithFixedLease(2*waitLimit))
	}
	lease, err := e.acquire(e.client(), key, opts...)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(e.t.Context())
	cancel()
	if err := lease.Release(ctx); err != nil && !errors.Is(err, lock.ErrUnknownOutcome) {
		return fmt.Errorf("Release with an ended context = %w, want nil or %q", err, lock.ErrUnknownOutcome)
	}
	return errors.Join(
		wantErr("Err after the release", lease.Err(), lock.ErrReleased),
		e.wantAcquirable("after Release with an ended context"),
	)
}

// closing runs a check with a client that can be closed.
func closing(run func(*env, lock.Client) error) func(*env) error {
	return func(e *env) error {
		l, ok := e.client().(lock.Client)
		if !ok {
			return errors.New("Closes is declared, but the locker is not an io.Closer")
		}
		return run(e, l)
	}
}

func closeHolder(e *env, l lock.Client) error {
	other := e.client()
	lease, err := e.acquire(l, key)
	if err != nil {
		return err
	}
	if err := errors.Join(l.Close(), l.Close()); err != nil {
		return fmt.Errorf("Close, called twice = %w, want nil", err)
	}
	if !ended(lease) {
		return errors.New("Done is open after Close")
	}
	return errors.Join(
		e.wantFree(other, "after Close"),
		wantErr("Release after Close", lease.Release(e.t.Context()), lock.ErrNotHeld),
		e.start(e.t.Context(), l, key).failed("an Acquire after Close", lock.ErrClosed),
	)
}

func closeWaiter(e *env, l lock.Client) error {
	other := e.client()
	lease, err := e.acquire(other, key)
	if err != nil {
		return err
	}
	var r recorder
	waiting := e.start(e.t.Context(), lock.Observe(l, &r), key)
	if err = e.awaitWaiters(1); err == nil && e.caps.Events {
		err = e.awaitEvent(&r, lock.EventWaiting)
	}
	return errors.Join(
		err,
		l.Close(),
		waiting.failed("an Acquire whose locker was closed", lock.ErrClosed),
		e.release(lease),
		e.wantFree(other, "after a waiter was closed"),
	)
}
