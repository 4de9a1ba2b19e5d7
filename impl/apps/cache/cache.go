// Package cache is example code for a lesson, with a lock that only saves work: one client rebuilds
// a missing cache entry, and the others wait. "lockstep why/07" opens its lesson.
package cache

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Entry is one cached value, and the query that computes it.
type Entry[V any] interface {
	// Get reads the cache. found is false if the entry is missing or has expired.
	Get(ctx context.Context) (value V, found bool, err error)
	// Query computes the value from the database.
	Query(ctx context.Context) (V, error)
	// Set writes the cache.
	Set(ctx context.Context, value V) error
}

// Fetch returns the entry's value, and rebuilds a missing one under the lock named key.
//
// Limit the wait with lock.Within. If the lock stays busy or its server is down, the error is
// lock.ErrNotAcquired, and the caller may then run Query itself; see the example.
//
// If the lease ends during the query, Fetch returns the value without caching it. If it ends
// during the write, that may have replaced a newer value, so Fetch rebuilds the entry once more.
// Should that fail, it returns the value with lock.ErrNotHeld. A crash or a delayed write can
// still leave an old value, so let entries expire unless their data never changes.
func Fetch[V any](ctx context.Context, e Entry[V], l lock.Locker, key string) (V, error) {
	value, found, err := e.Get(ctx)
	if found || err != nil {
		return value, err
	}
	lease, err := l.Acquire(ctx, key)
	if err != nil {
		return value, err
	}
	release := sync.OnceValue(func() error { return lease.Release(ctx) })
	defer func() { _ = release() }()

	value, found, err = e.Get(ctx) // look again: the previous holder may have rebuilt it
	if found || err != nil {
		return value, err
	}
	value, err = e.Query(ctx)
	if err != nil || lease.Err() != nil { // the next holder may have cached a newer value
		return value, err
	}
	held, stop := lock.WithLease(ctx, lease)
	defer stop()
	err = e.Set(held, value)
	if errors.Is(release(), lock.ErrNotHeld) {
		return value, repair(ctx, e, l, key)
	}
	return value, err
}

// repair overwrites an entry that may be stale.
func repair[V any](ctx context.Context, e Entry[V], l lock.Locker, key string) error {
	err := lock.Do(ctx, l, key, func(held context.Context) error {
		_, err := Rebuild(held, e)
		return err
	})
	if err != nil {
		return fmt.Errorf("cache: the entry may be stale: %w during its write, and then: %v", lock.ErrNotHeld, err)
	}
	return nil
}

// Rebuild queries the database and caches the result, without a lock. It caches nothing once
// ctx has ended.
func Rebuild[V any](ctx context.Context, e Entry[V]) (V, error) {
	value, err := e.Query(ctx)
	if err = cmp.Or(err, ctx.Err()); err != nil {
		return value, err
	}
	return value, e.Set(ctx, value)
}
