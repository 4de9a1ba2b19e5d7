package lock

import (
	"context"
	"errors"
)

// Do runs fn while holding the lock named key. The context of fn ends when the
// lease does, with the reason as its cause, so work that honors its context
// stops when it loses the lock. [LeaseFrom] and [TokenFrom] read the lease from it.
//
// The error joins the errors of fn and of the release: a lease that
// ended while fn ran shows as [ErrNotHeld] even if fn succeeded, because its
// work may have overlapped with another holder's. The lock is released even if
// fn panics.
func Do(ctx context.Context, l Locker, key string, fn func(context.Context) error, opts ...Option) (err error) {
	lease, err := l.Acquire(ctx, key, opts...)
	if err != nil {
		return err
	}
	held, stop := WithLease(ctx, lease)
	defer stop()
	defer func() {
		err = errors.Join(err, lease.Release(context.WithoutCancel(ctx)))
	}()
	return fn(held)
}
