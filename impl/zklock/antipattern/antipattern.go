// Package antipattern is wrong on purpose: its ZooKeeper locks are for lessons and tests.
// Apart from its one mistake, each runs the code of zklock.Mutex. Do not import or copy
// them.
package antipattern

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// mutex is a zklock.Mutex whose spec the caller can change.
type mutex struct {
	engine *engine.Engine
	spec   *engine.Spec
}

// newLock returns a lock with the spec of a correct mutex, as changed by mistake.
func newLock[T ~struct{ mutex }](conn zkconn.Conn, cfg zklock.Config, mistake func(*engine.Spec)) (*T, error) {
	e, err := engine.New(conn, engine.Config(cfg))
	if err != nil {
		return nil, err
	}
	spec := engine.NewSpec(engine.Exclusive, engine.Mutex{})
	mistake(spec)
	return &T{mutex{e, spec}}, nil
}

// Acquire implements lock.Locker.
func (m mutex) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return m.engine.Acquire(ctx, m.spec, key, true, opts)
}

// TryAcquire implements lock.Locker.
func (m mutex) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return m.engine.Acquire(ctx, m.spec, key, false, opts)
}

// Close works like zklock.Mutex.Close.
func (m mutex) Close() error { return m.engine.Close() }
