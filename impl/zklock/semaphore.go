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
type Semaphore struct{ queues }

// NewSemaphore returns a semaphore; see [New]. All users of a key must pass the same
// number of permits, at least 1, because ZooKeeper does not store it.
func NewSemaphore(conn zkconn.Conn, permits int, cfg Config) (*Semaphore, error) {
	if permits < 1 {
		return nil, fmt.Errorf("zklock: %w: a semaphore of %d permits", lock.ErrInvalid, permits)
	}
	return newLock[Semaphore](conn, cfg, engine.NewSpec(engine.Permit, engine.Permits(permits)))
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
