// Package handle combines a locker and its connections into a lock.Client.
package handle

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/internal/urlopt"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Handle implements lock.Client.
type Handle struct {
	locker    lock.Locker
	close     []func() error
	closed    atomic.Bool
	closeOnce lifecycle.CloseOnce

	address lock.Address
	prefix  string
	warning urlopt.Warning
	raise   Raiser  // nil unless the tokens are a counter
	db      *sql.DB // nil unless the driver shares its pool
	schema  string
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

// Pinger is a locker that can check its server.
type Pinger interface {
	lock.Locker
	Ping(context.Context) error
}

// Connect is [New] followed by a ping. If the ping fails, it closes the client.
func Connect(ctx context.Context, l Pinger, closers ...func() error) (lock.Client, error) {
	c := New(l, closers...)
	if err := l.Ping(ctx); err != nil {
		return Fail(err, c.Close)
	}
	return c, nil
}

// Fail calls the closers of an Open that failed with err, and returns err alone.
func Fail(err error, closers ...func() error) (lock.Client, error) {
	_ = closeAll(closers)
	return nil, err
}

type releasing struct {
	*Handle
	releaser lock.Releaser
}

// ReleaseAs implements lock.Releaser.
func (r *releasing) ReleaseAs(ctx context.Context, key, owner string) error {
	return r.address.Redact(r.releaser.ReleaseAs(ctx, r.backendKey(key), owner))
}

// Inspect implements lock.Inspector.
func (h *Handle) Inspect(ctx context.Context, key string) (lock.State, error) {
	i, err := h.inspector()
	if err != nil {
		return lock.State{}, fmt.Errorf("inspect %q: %w", key, err)
	}
	state, err := i.Inspect(ctx, h.backendKey(key))
	return state, h.address.Redact(err)
}

// Free implements lock.Inspector.
func (h *Handle) Free(ctx context.Context, key string, holder lock.Holder) error {
	i, err := h.inspector()
	if err != nil {
		return fmt.Errorf("free %q: %w", key, err)
	}
	return h.address.Redact(i.Free(ctx, h.backendKey(key), holder))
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

// CleanUp implements lock.Cleaner.
func (h *Handle) CleanUp(ctx context.Context, idle time.Duration) (deleted int64, err error) {
	if h.closed.Load() {
		return 0, fmt.Errorf("clean up: %w", lock.ErrClosed)
	}
	table, ok := h.locker.(lock.Cleaner)
	if !ok {
		return 0, fmt.Errorf("clean up: %w", errors.ErrUnsupported)
	}
	deleted, err = table.CleanUp(ctx, idle)
	return deleted, h.address.Redact(err)
}

// Acquire implements lock.Locker. After Close it returns lock.ErrClosed.
func (h *Handle) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return h.acquire(ctx, key, opts, lock.Locker.Acquire)
}

// TryAcquire implements lock.Locker. After Close it returns lock.ErrClosed.
func (h *Handle) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return h.acquire(ctx, key, opts, lock.Locker.TryAcquire)
}

// acquireMethod is Acquire or TryAcquire.
type acquireMethod func(lock.Locker, context.Context, string, ...lock.Option) (lock.Lease, error)

func (h *Handle) acquire(ctx context.Context, key string, opts []lock.Option, method acquireMethod) (lock.Lease, error) {
	if h.closed.Load() {
		return nil, fmt.Errorf("acquire %q: %w: %w", key, lock.ErrNotAcquired, lock.ErrClosed)
	}
	if len(opts) > 0 {
		h.warning.Deliver(ctx, key, opts)
		opts = append(slices.Clip(opts), h.translateEvents)
	}
	lease, err := method(h.locker, ctx, h.backendKey(key), opts...)
	if l, ok := lease.(interface{ RedactWith(*lock.Address) }); ok {
		l.RedactWith(&h.address)
	}
	if err == nil && h.prefix != "" {
		lease = withKey(lease, key)
	}
	return lease, h.address.Redact(err)
}

// Close implements lock.Client. A second call waits for the first.
func (h *Handle) Close() error {
	h.closed.Store(true)
	return h.closeOnce.Do(clock.Real(), func() error { return h.address.Redact(closeAll(h.close)) })
}

// closeAll calls all closers in reverse order, even after an error.
func closeAll(closers []func() error) error {
	var errs []error
	for _, f := range slices.Backward(closers) {
		errs = append(errs, f())
	}
	return errors.Join(errs...)
}

// NoError adapts f to the type of a closer.
func NoError(f func()) func() error {
	return func() error { f(); return nil }
}
