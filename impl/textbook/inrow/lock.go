// Package inrow is a lock on a row of PostgreSQL: the holder keeps a transaction open that has
// selected the row FOR UPDATE. The row is never updated, and nothing expires. Waiters
// queue in the database, and the lock ends with the transaction.
//
//	CREATE TABLE lockstep_rows (name text PRIMARY KEY);
//
// If the holder's process dies, its connection closes and the database frees the row at once.
// If its whole host vanishes, the row can stay locked for hours (database/04). The setting
// idle_in_transaction_session_timeout shortens that, but it ends the locks of live holders too.
//
// The production package rowlock adds what is missing here ("lockstep database/04" opens a lesson):
//   - Checks of the connection: a holder that has lost the lock finds out only in Release (database/04).
//   - Time limits and retries: only ctx limits a wait (database/08), and an error ends Acquire.
//   - Your own SQL in the lock's transaction, so that it is undone if the lock is lost (choose/02).
//   - MySQL (database/12), events and Close.
//
// Neither package has fencing tokens to stop a former holder's writes (choose/02). Every holder
// and every waiter occupies a connection (database/05).
package inrow

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Locker implements lock.Locker. Only DB is required, and the methods take no options.
type Locker struct {
	DB     *sql.DB
	Clock  clock.Clock // default: real time
	Owners lock.Owners // only for Lease.Owner; the database knows the holder by its transaction
}

// Acquire waits in the database's queue for the row.
func (l Locker) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.acquire(ctx, key, opts, true)
}

// TryAcquire does not wait.
func (l Locker) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.acquire(ctx, key, opts, false)
}

func (l Locker) acquire(ctx context.Context, key string, opts []lock.Option, wait bool) (lock.Lease, error) {
	if key == "" || len(opts) > 0 {
		return nil, fmt.Errorf("%w: this lock needs a key, and takes no options", lock.ErrInvalid)
	}
	// The row must exist: FOR UPDATE on a missing row locks nothing (database/12).
	_, err := l.DB.ExecContext(ctx, "INSERT INTO lockstep_rows (name) VALUES ($1) ON CONFLICT (name) DO NOTHING", key)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, err)
	}
	conn, err := l.DB.Conn(ctx) // the transaction keeps this connection until Release
	if err != nil {
		return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, err)
	}
	if err := lockRow(ctx, conn, key, wait); err != nil {
		_, _ = conn.ExecContext(context.WithoutCancel(ctx), "ROLLBACK")
		_ = conn.Close()
		return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, cmp.Or(ctx.Err(), err))
	}
	return &holder{conn, lock.NewGrant(clock.Or(l.Clock), lock.GrantInfo{Key: key, Owner: l.Owners.New()})}, nil
}

// lockRow begins a transaction and locks the row in it.
func lockRow(ctx context.Context, conn *sql.Conn, key string, wait bool) error {
	if _, err := conn.ExecContext(ctx, "BEGIN"); err != nil {
		return err
	}
	var row *sql.Row
	if wait {
		row = conn.QueryRowContext(ctx, "SELECT name FROM lockstep_rows WHERE name = $1 FOR UPDATE", key) // waits its turn
	} else {
		row = conn.QueryRowContext(ctx, "SELECT name FROM lockstep_rows WHERE name = $1 FOR UPDATE SKIP LOCKED", key) // no row if held
	}
	err := row.Scan(new(string))
	if errors.Is(err, sql.ErrNoRows) { // the row exists, so SKIP LOCKED has skipped it
		return lock.ErrHeld
	}
	return err
}

// holder is a lock.Lease without a deadline. Its Grant is our local belief, which End ends.
type holder struct {
	conn *sql.Conn
	*lock.Grant
}

// Release commits, which frees the row. If that fails, the connection has broken, perhaps long
// ago, and another client may have held the lock since. The error is then lock.ErrNotHeld.
func (h *holder) Release(ctx context.Context) error {
	if !h.End(lock.ErrReleased) { // a second call
		return lock.ErrNotHeld
	}
	defer h.conn.Close()
	if _, err := h.conn.ExecContext(context.WithoutCancel(ctx), "COMMIT"); err != nil { // unlocks the row
		return fmt.Errorf("%w: %w", lock.ErrNotHeld, err)
	}
	return nil
}
