package cache_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/impl/apps/cache"
	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/lock/antipattern"
)

// entry takes a second of virtual time to compute 42. Its first queries can fail.
type entry struct {
	value, queries atomic.Int64
	failures       int64
}

var errQuery = errors.New("the query failed")

func (e *entry) Get(context.Context) (int64, bool, error) {
	v := e.value.Load()
	return v, v != 0, nil
}

func (e *entry) Query(context.Context) (int64, error) {
	time.Sleep(time.Second)
	if e.queries.Add(1) <= e.failures {
		return -1, errQuery
	}
	return 42, nil
}

func (e *entry) Set(_ context.Context, v int64) error { e.value.Store(v); return nil }

// A failed query caches nothing and frees the lock, so the next waiter rebuilds the entry.
func TestFetch_oneRebuild(t *testing.T) {
	for failures := range int64(2) {
		synctest.Test(t, func(t *testing.T) {
			e, mutex := &entry{failures: failures}, antipattern.NewLocalMutex(nil)
			var clients sync.WaitGroup
			var served atomic.Int64
			for range 10 {
				clients.Go(func() {
					if v, err := cache.Fetch(t.Context(), e, mutex, "price"); v == 42 && err == nil {
						served.Add(1)
					}
				})
			}
			clients.Wait()
			if e.queries.Load() != failures+1 || served.Load() != 10-failures {
				t.Errorf("with %d failures, %d queries served %d of 10 clients", failures, e.queries.Load(), served.Load())
			}
		})
	}
}

// expiring grants every call a lease of the next length, and of the last one from then on.
type expiring struct {
	lock.Locker
	lengths []time.Duration
}

type expiringLease struct{ *lock.Grant }

func (l *expiring) Acquire(context.Context, string, ...lock.Option) (lock.Lease, error) {
	deadline := time.Now().Add(l.lengths[0])
	if len(l.lengths) > 1 {
		l.lengths = l.lengths[1:]
	}
	return expiringLease{lock.NewGrant(clock.Real(), lock.GrantInfo{Deadline: deadline})}, nil
}

func (l expiringLease) Release(context.Context) error {
	if !l.End(lock.ErrReleased) {
		return lock.ErrNotHeld
	}
	return nil
}

// changing is an entry whose database changes during every query. A query and a write take a
// second each, and both ignore their context.
type changing struct{ database, cached int }

func (e *changing) Get(context.Context) (int, bool, error) { return e.cached, e.cached != 0, nil }

func (e *changing) Query(context.Context) (int, error) {
	time.Sleep(time.Second)
	e.database++
	return e.database, nil
}

func (e *changing) Set(_ context.Context, v int) error {
	time.Sleep(time.Second)
	e.cached = v
	return nil
}

func TestFetch_leaseEnds(t *testing.T) {
	const inQuery, inWrite, never = 500 * time.Millisecond, 1500 * time.Millisecond, time.Hour
	for name, c := range map[string]struct {
		leases []time.Duration
		cached int
		err    error
	}{
		"never":                       {[]time.Duration{never}, 1, nil},
		"in the query":                {[]time.Duration{inQuery}, 0, nil},
		"in the write":                {[]time.Duration{inWrite, never}, 2, nil},
		"in the write and the repair": {[]time.Duration{inWrite, inQuery}, 1, lock.ErrNotHeld},
	} {
		synctest.Test(t, func(t *testing.T) {
			e := &changing{}
			v, err := cache.Fetch(t.Context(), e, &expiring{lengths: c.leases}, "price")
			if v != 1 || e.cached != c.cached || !errors.Is(err, c.err) {
				t.Errorf("%s: Fetch = %d, %v, with %d cached; want 1, %v, with %d", name, v, err, e.cached, c.err, c.cached)
			}
		})
	}
}

// unreachable waits for its server, as the production locks do in an outage.
type unreachable struct{ lock.Locker }

func (unreachable) Acquire(ctx context.Context, _ string, _ ...lock.Option) (lock.Lease, error) {
	<-ctx.Done()
	return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, ctx.Err())
}

// The lock only saves work, so a caller may go on without it.
func ExampleFetch_withoutTheLock() {
	ctx, price := context.Background(), answer{}
	locks := lock.Within(nil, unreachable{}, 10*time.Millisecond)

	value, err := cache.Fetch(ctx, price, locks, "lock:price")
	if errors.Is(err, lock.ErrNotAcquired) {
		value, err = price.Query(ctx) // not cached: only a holder may write the entry
	}
	fmt.Println(value, err)
	// Output: 42 <nil>
}

// answer is an entry that is never cached.
type answer struct{ cache.Entry[int] }

func (answer) Get(context.Context) (int, bool, error) { return 0, false, nil }
func (answer) Query(context.Context) (int, error)     { return 42, nil }
