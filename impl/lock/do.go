package lock

import (
	"context"
	"errors"
)

// Do runs fn while holding the lock named key. The context of fn ends when the
// lease does, with the reason as its cause, so work that heeds its context
// stops when it loses the lock. [LeaseFrom] and [TokenFrom] read the lease from it.
//
// The error joins what fn returned with what the release returned: a lease that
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

// WithLease returns a context that ends when parent or the lease does, and that
// carries the lease for [LeaseFrom] and [LeaseFor]. The returned function must be called.
func WithLease(parent context.Context, lease Lease) (context.Context, context.CancelFunc) {
	ctx, cancel := context.WithCancelCause(&leaseContext{parent, lease})
	onEnd(ctx, lease, func() { cancel(lease.Err()) })
	return ctx, func() { cancel(context.Canceled) }
}

type leaseKey struct{}

// LeaseFrom returns the lease of the innermost [Do], [DoTx], [Guard] or
// [WithLease] that ctx comes from. It reports false if there is none.
func LeaseFrom(ctx context.Context) (Lease, bool) {
	lease, ok := ctx.Value(leaseKey{}).(Lease)
	return lease, ok
}

// TokenFrom returns the fencing token of the lease in ctx. It reports false if
// there is no lease, or if the lock gives no tokens.
func TokenFrom(ctx context.Context) (Token, bool) {
	lease, ok := LeaseFrom(ctx)
	if !ok {
		return 0, false
	}
	return lease.Token()
}

// onEnd calls end when the lease ends. For a lease that is not built on Grant it
// stops waiting for that when ctx ends.
func onEnd(ctx context.Context, lease Lease, end func()) {
	if g, ok := lease.(interface{ OnEnd(func()) }); ok {
		g.OnEnd(end)
		return
	}
	go watch(ctx, lease, end) //lockstep:bare-wait such a lease offers only its channel
}

func watch(ctx context.Context, lease Lease, end func()) {
	select { //lockstep:bare-wait see onEnd
	case <-lease.Done():
		end()
	case <-ctx.Done():
	}
}
