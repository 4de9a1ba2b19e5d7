// Package handle makes a lock.Client of a locker and of what has to be closed
// with it. What does not belong here: anything about one backend.
package handle

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Handle implements lock.Client.
type Handle struct {
	locker lock.Locker
	close  []func() error
	closed atomic.Bool
}

// New returns a client for l, which is a lock.Releaser if l is one. Close first
// closes l, if it is an io.Closer, and then calls the closers in reverse order.
func New(l lock.Locker, closers ...func() error) lock.Client {
	if c, ok := l.(io.Closer); ok {
		closers = append(slices.Clip(closers), c.Close)
	}
	h := &Handle{locker: l, close: closers}
	if r, ok := l.(lock.Releaser); ok {
		return &releasing{h, r}
	}
	return h
}

type releasing struct {
	*Handle
	lock.Releaser
}

// Inspect implements lock.Inspector.
func (h *Handle) Inspect(ctx context.Context, key string) (lock.State, error) {
	i, err := h.inspector()
	if err != nil {
		return lock.State{}, fmt.Errorf("inspect %q: %w", key, err)
	}
	return i.Inspect(ctx, key)
}

// Free implements lock.Inspector.
func (h *Handle) Free(ctx context.Context, key string, holder lock.Holder) error {
	i, err := h.inspector()
	if err != nil {
		return fmt.Errorf("free %q: %w", key, err)
	}
	return i.Free(ctx, key, holder)
}

func (h *Handle) inspector() (lock.Inspector, error) {
	if h.closed.Load() {
		return nil, lock.ErrClosed
	}
	if i, ok := h.locker.(lock.Inspector); ok {
		return i, nil
	}
	return nil, errors.ErrUnsupported
}

// Acquire implements lock.Locker. After Close it returns lock.ErrClosed.
func (h *Handle) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	if h.closed.Load() {
		return nil, closed(key)
	}
	return h.locker.Acquire(ctx, key, opts...)
}

// TryAcquire implements lock.Locker. After Close it returns lock.ErrClosed.
func (h *Handle) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	if h.closed.Load() {
		return nil, closed(key)
	}
	return h.locker.TryAcquire(ctx, key, opts...)
}

func closed(key string) error {
	return fmt.Errorf("acquire %q: %w: %w", key, lock.ErrNotAcquired, lock.ErrClosed)
}

// Close implements lock.Client. Closing again does nothing.
func (h *Handle) Close() error {
	if h.closed.Swap(true) {
		return nil
	}
	return CloseAll(h.close)
}

// CloseAll calls the functions in reverse order, all of them whatever they
// return.
func CloseAll(closers []func() error) error {
	var errs []error
	for i := len(closers) - 1; i >= 0; i-- {
		errs = append(errs, closers[i]())
	}
	return errors.Join(errs...)
}

// NoError gives a function without an error the form that New wants.
func NoError(f func()) func() error {
	return func() error { f(); return nil }
}
