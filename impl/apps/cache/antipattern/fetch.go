// Package antipattern is wrong on purpose: its variants of cache.Fetch are for lessons and tests.
// They return the right value, but overload the database.
package antipattern

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/apps/cache"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// FetchUnlocked is WRONG for a hot entry: every client that misses it queries the database,
// all at once. Instead: cache.Fetch.
func FetchUnlocked[V any](ctx context.Context, e cache.Entry[V]) (V, error) {
	value, found, err := e.Get(ctx)
	if found || err != nil {
		return value, err
	}
	return cache.Rebuild(ctx, e) // WRONG: another client may be rebuilding it already
}

// FetchWithoutRecheck is WRONG: every client that has waited for the lock queries the
// database, one after another. Instead: cache.Fetch.
func FetchWithoutRecheck[V any](ctx context.Context, e cache.Entry[V], l lock.Locker, key string) (V, error) {
	value, found, err := e.Get(ctx)
	if found || err != nil {
		return value, err
	}
	lease, err := l.Acquire(ctx, key)
	if err != nil {
		return value, err
	}
	defer func() { _ = lease.Release(ctx) }()

	return cache.Rebuild(ctx, e) // WRONG: the miss is older than the lock
}
