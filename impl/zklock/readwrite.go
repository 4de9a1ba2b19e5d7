package zklock

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// ReadWrite is a lock that many may hold for reading, or one for writing. The
// queue is fair: a reader that comes after a waiting writer waits for it.
//
// With lock.WithOwner it is reentrant like [Mutex], across both sides. A writer may also
// acquire for reading. Releasing its last write lease then downgrades it, which admits
// the readers directly after it. An upgrade is lock.ErrInvalid, because two upgrading
// readers would deadlock. Inspect and Free cover both sides.
type ReadWrite struct{ queues }

var (
	reader = engine.NewSpec(engine.Read, engine.Reader{})
	writer = engine.NewSpec(engine.Write, engine.Writer{})
)

// NewReadWrite returns a read-write lock; see [New]. Its keys must not be used with
// another kind of lock on the same base path.
func NewReadWrite(conn zkconn.Conn, cfg Config) (*ReadWrite, error) {
	return newLock[ReadWrite](conn, cfg, writer)
}

// Reader grants leases for reading. Tokens of readers grow in the order of their
// arrival.
func (rw *ReadWrite) Reader() lock.Locker { return side{rw.engine, reader} }

// Writer grants leases for writing.
func (rw *ReadWrite) Writer() lock.Locker { return side{rw.engine, writer} }

// side is one side of a read-write lock.
type side struct {
	engine *engine.Engine
	spec   *engine.Spec
}

// Acquire implements lock.Locker.
func (s side) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return s.engine.Acquire(ctx, s.spec, key, true, opts)
}

// TryAcquire implements lock.Locker.
func (s side) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return s.engine.Acquire(ctx, s.spec, key, false, opts)
}
