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
// readers would deadlock.
type ReadWrite struct{ engine *engine.Engine }

var (
	reader = engine.NewSpec(engine.Read, engine.Reader{})
	writer = engine.NewSpec(engine.Write, engine.Writer{})
)

// NewReadWrite returns a read-write lock; see [New]. Its keys must not be used with
// another kind of lock on the same base path.
func NewReadWrite(conn zkconn.Conn, cfg Config) (*ReadWrite, error) {
	e, err := engine.New(conn, engine.Config(cfg))
	if err != nil {
		return nil, err
	}
	return &ReadWrite{engine: e}, nil
}

// Reader grants leases for reading. Tokens of readers grow in the order of their
// arrival.
func (rw *ReadWrite) Reader() lock.Locker { return side{rw.engine, reader} }

// Writer grants leases for writing.
func (rw *ReadWrite) Writer() lock.Locker { return side{rw.engine, writer} }

// Inspect implements lock.Inspector for both sides; see [Mutex.Inspect].
func (rw *ReadWrite) Inspect(ctx context.Context, key string) (lock.State, error) {
	return rw.engine.Inspect(ctx, writer, key)
}

// Free implements lock.Inspector. It deletes the holder's node.
func (rw *ReadWrite) Free(ctx context.Context, key string, h lock.Holder) error {
	return rw.engine.Free(ctx, writer, key, h)
}

// Forget works like [Mutex.Forget].
func (rw *ReadWrite) Forget(ctx context.Context, key string) error {
	return rw.engine.Forget(ctx, writer, key)
}

// Close works like [Mutex.Close].
func (rw *ReadWrite) Close() error { return rw.engine.Close() }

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
