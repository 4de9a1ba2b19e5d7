package lifecycle

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Interruptible lets l be released on the caller's goroutine, which saves starting one.
// The hold's Release must then return as soon as its context ends, with an error that
// wraps the context's, and be safe to call again: the second call finishes the job in
// the background. Interruptible must be called before the call returns l.
func Interruptible(l *Lease) { l.interruptible = true }

// Release implements lock.Lease. The lease ends before the request is sent, so the
// holder never believes in a lock that the backend has given away.
func (l *Lease) Release(ctx context.Context) error {
	k := l.call.keeper
	open := k.enter() // Close must not slip in between End and Finish
	defer k.exit()
	if l.Err() == errHandedOver {
		return nil
	}
	if l.releasing.Swap(true) && !(l.retryable.Load() && open) {
		return l.describe("release", l.notHeld())
	}
	if !l.beforeDeadline() {
		l.End(lock.ErrLost)
	}
	r := release{Lease: l, first: l.End(lock.ErrReleased)}
	r.lost = !errors.Is(l.Err(), lock.ErrReleased)
	var err error
	if l.interruptible && ctx.Err() == nil {
		err = r.inline(ctx)
	} else {
		err = k.Finish(ctx, r.complete)
	}
	if r.lost {
		err = Also(lock.ErrNotHeld, cmp.Or(err, lock.ErrNotHeld))
	}
	return l.describe("release", err)
}

// release is one call of Lease.Release.
type release struct {
	*Lease
	first bool // this call has ended the lease
	lost  bool // the lease had ended by itself
}

// complete releases the hold under a context that does not end.
func (r release) complete(ctx context.Context) error {
	r.watchdog.Stop()
	return r.report(r.hold.Release(ctx, r.lost))
}

// inline releases the hold under the caller's context. If that ends first, it starts
// over in the background.
func (r release) inline(ctx context.Context) error {
	r.watchdog.Stop()
	err := r.hold.Release(ctx, r.lost)
	if ended := ctx.Err(); ended == nil || !errors.Is(err, ended) {
		return r.report(err)
	}
	r.call.keeper.Go(func() {
		err := r.hold.Release(context.WithoutCancel(ctx), r.lost)
		if errors.Is(err, lock.ErrNotHeld) && r.beforeDeadline() {
			err = nil // the interrupted request has released it
		}
		_ = r.report(err)
	})
	return inBackground(ctx)
}

// report passes the outcome to the observer, and returns it.
func (r release) report(err error) error {
	if r.first {
		r.call.report(lock.EventReleased, r.Owner(), r.granted, err)
	}
	return err
}

// errHandedOver is the reason with which HandOver ends a lease.
var errHandedOver = fmt.Errorf("%w: handed over to another process", lock.ErrReleased)

// HandOver implements lock.HandOver: it ends the lease without releasing the lock.
func (l *Lease) HandOver() error {
	if _, ok := l.hold.(*ttlHold); !ok || l.call.reentrant {
		return l.describe("hand over", fmt.Errorf("%w: only this process can release it", lock.ErrInvalid))
	}
	if !l.beforeDeadline() {
		l.End(lock.ErrLost)
	}
	if l.Err() != nil || l.releasing.Swap(true) || !l.End(errHandedOver) {
		return l.describe("hand over", l.notHeld())
	}
	l.watchdog.Stop()
	l.call.report(lock.EventReleased, l.Owner(), l.granted, nil)
	return nil
}

// revoke takes the lease away from its holder and releases the lock.
func (l *Lease) revoke() error {
	if l.releasing.Swap(true) {
		return nil
	}
	lost := !l.End(errClosed)
	l.watchdog.Stop()
	if err := l.hold.Release(context.Background(), lost); !errors.Is(err, lock.ErrNotHeld) {
		return l.describe("release", err)
	}
	return nil
}

// discard releases a grant that the caller will not get, and returns the call's error.
func (l *Lease) discard(reason error) error {
	if err := l.revoke(); err != nil {
		return Also(reason, Also(lock.ErrUnknownOutcome, err))
	}
	return reason
}
