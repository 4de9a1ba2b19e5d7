package antipattern

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sessionlock"
)

// PooledLocker is [Pooled] as a lock.Locker, and just as WRONG. It ignores options, and
// its leases end only by their release.
type PooledLocker struct {
	pooled Pooled
	cfg    sessionlock.Config
}

// NewPooledLocker uses the Dialect, Clock and NewOwner of cfg.
func NewPooledLocker(db *sql.DB, cfg sessionlock.Config) *PooledLocker {
	cfg.NewOwner = lock.Owners(cfg.NewOwner).New
	return &PooledLocker{Pooled{db, cfg.Dialect}, cfg}
}

// Acquire implements lock.Locker. On MySQL it waits for a day at most.
func (l *PooledLocker) Acquire(ctx context.Context, key string, _ ...lock.Option) (lock.Lease, error) {
	query, arg := l.pooled.choose(key, "SELECT pg_advisory_lock($1) IS NOT NULL", "SELECT GET_LOCK(?, 86400)")
	var granted bool
	// The mistake: the connection returns to the pool and takes the lock with it.
	err := l.pooled.DB.QueryRowContext(ctx, query, arg).Scan(&granted)
	return l.lease(key, granted, err)
}

// TryAcquire implements lock.Locker.
func (l *PooledLocker) TryAcquire(ctx context.Context, key string, _ ...lock.Option) (lock.Lease, error) {
	granted, err := l.pooled.TryLock(ctx, key)
	return l.lease(key, granted, err)
}

func (l *PooledLocker) lease(key string, granted bool, err error) (lock.Lease, error) {
	if err == nil && !granted {
		err = lock.ErrHeld
	}
	if err != nil {
		return nil, fmt.Errorf("antipattern: acquire %q: %w: %w", key, lock.ErrNotAcquired, err)
	}
	info := lock.GrantInfo{Key: key, Owner: l.cfg.NewOwner()}
	return pooledLease{lock.NewGrant(clock.Or(l.cfg.Clock), info), l.pooled}, nil
}

type pooledLease struct {
	*lock.Grant
	pooled Pooled
}

// Release implements lock.Lease.
func (l pooledLease) Release(ctx context.Context) error {
	if !l.End(lock.ErrReleased) {
		return lock.ErrNotHeld
	}
	return l.pooled.Unlock(ctx, l.Key())
}
