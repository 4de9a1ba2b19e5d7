package zklock

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// Semaphore grants every key to a number of owners at a time, in the order of
// their arrival. It implements lock.Locker; a lease is one permit. A permit that
// becomes free wakes one waiter.
//
// Permits are alike and have no owner, so it is not reentrant, and lock.WithOwner
// is lock.ErrInvalid.
type Semaphore struct {
	engine *engine.Engine
	spec   *engine.Spec
}

// NewSemaphore returns a semaphore; see [New]. All users of a key must pass the same
// number of permits, at least 1, because ZooKeeper does not store it.
func NewSemaphore(conn zkconn.Conn, permits int, cfg Config) (*Semaphore, error) {
	if permits < 1 {
		return nil, fmt.Errorf("zklock: %w: a semaphore of %d permits", lock.ErrInvalid, permits)
	}
	e, err := engine.New(conn, engine.Config(cfg))
	if err != nil {
		return nil, err
	}
	return &Semaphore{engine: e, spec: engine.NewSpec(engine.Permit, engine.Permits(permits))}, nil
}

// Acquire implements lock.Locker. It sends two requests if a permit is free and nobody waits.
// See [Mutex.Acquire] for its errors.
func (s *Semaphore) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return s.engine.Acquire(ctx, s.spec, key, true, opts)
}

// TryAcquire implements lock.Locker. It fails when no permit is free or somebody
// waits for one.
func (s *Semaphore) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return s.engine.Acquire(ctx, s.spec, key, false, opts)
}

// Inspect implements lock.Inspector; see [Mutex.Inspect].
func (s *Semaphore) Inspect(ctx context.Context, key string) (lock.State, error) {
	return s.engine.Inspect(ctx, s.spec, key)
}

// Free implements lock.Inspector. It deletes the holder's node.
func (s *Semaphore) Free(ctx context.Context, key string, h lock.Holder) error {
	return s.engine.Free(ctx, s.spec, key, h)
}

// Forget works like [Mutex.Forget].
func (s *Semaphore) Forget(ctx context.Context, key string) error {
	return s.engine.Forget(ctx, s.spec, key)
}

// Close works like [Mutex.Close].
func (s *Semaphore) Close() error { return s.engine.Close() }
