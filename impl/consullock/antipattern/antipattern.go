// Package antipattern is wrong on purpose: its Consul locks are for lessons and tests.
// Apart from its one mistake, each runs the code of consullock.Mutex. Do not import or copy
// them.
package antipattern

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/consullock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// locker is a consullock.Mutex whose backend or target can contain a mistake.
type locker struct {
	engine *engine.Engine
	target func(key string) engine.Target
}

func newLocker(b engine.Backend, cfg consullock.Config, target func(string) engine.Target) (locker, error) {
	e, err := engine.New(b, engine.Config(cfg))
	return locker{e, target}, err
}

// oneKey returns the target of consullock.Mutex.
func oneKey(key string) engine.Target { return engine.OneKey(key) }

// Acquire implements lock.Locker.
func (l locker) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.engine.Acquire(ctx, key, l.target(key), true, opts)
}

// TryAcquire implements lock.Locker.
func (l locker) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.engine.Acquire(ctx, key, l.target(key), false, opts)
}

// Close works like consullock.Mutex.Close.
func (l locker) Close() error { return l.engine.Close() }
