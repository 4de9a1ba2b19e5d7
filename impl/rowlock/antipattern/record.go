package antipattern

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
)

// SharedOwner re-enters a lock record under the name of the service instance. All
// goroutines of the instance share that name, so they do not exclude each other.
type SharedOwner struct {
	Record *rowlock.Record
	// Instance is the name of the service instance.
	Instance string
}

// Acquire implements lock.Locker.
func (s SharedOwner) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return s.Record.Acquire(ctx, key, append(opts, lock.WithOwner(s.Instance))...)
}

// TryAcquire implements lock.Locker.
func (s SharedOwner) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return s.Record.TryAcquire(ctx, key, append(opts, lock.WithOwner(s.Instance))...)
}

// ReleaseByCommit mistakes the end of a transaction for the release. That frees the row
// lock, but the row still names the owner: the lock stays taken until it expires, or for
// ever if it has no expiry.
type ReleaseByCommit struct {
	DB     *rowlock.DB
	Record *rowlock.Record
}

// Acquire implements lock.Locker.
func (r ReleaseByCommit) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return r.wrap(r.Record.Acquire(ctx, key, opts...))
}

// TryAcquire implements lock.Locker.
func (r ReleaseByCommit) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return r.wrap(r.Record.TryAcquire(ctx, key, opts...))
}

func (r ReleaseByCommit) wrap(lease lock.Lease, err error) (lock.Lease, error) {
	if err != nil {
		return nil, err
	}
	return committed{lease.(*sqlengine.Lease), r.DB}, nil
}

type committed struct {
	*sqlengine.Lease
	db *rowlock.DB
}

// Release implements lock.Lease. It ends the lease for the holder only.
func (c committed) Release(ctx context.Context) error {
	c.End(lock.ErrReleased)
	return c.db.InTx(ctx, rowlock.Wait{}, func(context.Context, *rowlock.Tx) error { return nil })
}
