package rowlock

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/internal/pinned"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// InLease runs work in the transaction that holds the lock of a [Mutex]. The release
// commits its writes; losing the lock or closing the Mutex undoes them. So no holder
// can write late, and data in the same database needs no fencing token. On
// PostgreSQL the transaction runs at READ COMMITTED, whatever the default is.
//
// If work returns an error, its writes are undone and the lock stays. The lock is
// lost if work panics, if ctx ends during a statement, or if the transaction
// ends (see [Tx]); the error is then also lock.ErrNotHeld.
//
// The connection is not checked meanwhile, so a loss shows only in work's own
// statements, and only ctx limits them. A lease of another locker is
// lock.ErrInvalid, and so is a second InLease on a lease while the first one runs.
func InLease(ctx context.Context, lease lock.Lease, work func(context.Context, *Tx) error) error {
	s, ok := pinned.SessionOf(lease).(*rowSession)
	if !ok {
		return fmt.Errorf("rowlock: in lease: %w: %T is not a lease of a Mutex", lock.ErrInvalid, lease)
	}
	held := lease.(*pinned.Lease)
	err := pinned.Use(ctx, held, func(ctx context.Context) (intact bool, err error) {
		s.tx.onEnd = func() { held.End(lock.ErrLost) }
		var failed error
		err = s.tx.Try(ctx, func(ctx context.Context) error {
			failed = work(ctx, s.tx)
			return failed
		})
		// An error that does not come from work comes from the savepoint around it.
		return s.tx.aborted == nil && (err == nil || failed != nil), err
	})
	return lifecycle.Wrapf(err, "rowlock: in lease of %q", lease.Key())
}
