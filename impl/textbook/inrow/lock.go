// Package inrow is a deprecated lock on a row of PostgreSQL. The holder keeps a transaction open
// that has selected the row FOR UPDATE. The row is never updated, and nothing expires. Waiters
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
//   - Checks of the server: a holder does not notice that its primary has been demoted.
//   - Time limits and retries: only ctx limits a wait (database/08), and an error ends Acquire.
//   - Your own SQL in the lock's transaction, so that it is undone if the lock is lost (choose/02).
//   - MySQL (database/12), events and Close.
//
// Neither package has fencing tokens to stop a former holder's writes (choose/02). Every holder
// and every waiter occupies a connection (database/05).
//
// Deprecated: read and copy impl/plain/inrow, or import impl/rowlock.
package inrow

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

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
	var name string
	err := row.Scan(&name)
	if errors.Is(err, sql.ErrNoRows) { // the row exists, so SKIP LOCKED has skipped it
		return lock.ErrHeld
	}
	return err
}

// Release commits, which frees the row. If that fails, the connection has broken, perhaps long
// ago, and another client may have held the lock since. The error is then lock.ErrNotHeld.
func (h *holder) Release(ctx context.Context) error {
	if !h.End(lock.ErrReleased) { // a second call
		return lock.ErrNotHeld
	}
	ctx, cancel := h.Clock.WithTimeout(context.WithoutCancel(ctx), endLimit) // even if the caller has been cancelled
	defer cancel()
	_, err := h.conn.ExecContext(ctx, "COMMIT") // unlocks the row
	giveBack(h.conn, err)
	if err != nil {
		return fmt.Errorf("%w: %w", lock.ErrNotHeld, err)
	}
	return nil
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
	if err := check(key, opts); err != nil {
		return nil, err
	}
	l = l.withDefaults()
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
		l.rollBack(ctx, conn)
		if ctx.Err() != nil { // the caller has stopped waiting; each driver words that differently
			err = ctx.Err()
		}
		return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, err)
	}
	// A Grant is our local belief that we hold the lock; it sends nothing. This one has no
	// deadline, so only End ends it. The caller watches its Done and Err.
	grant := lock.NewGrant(l.Clock, lock.GrantInfo{Key: key, Owner: l.Owners.New()})
	return &holder{Locker: l, Grant: grant, conn: conn}, nil
}

// rollBack ends a transaction that did not get the row.
func (l Locker) rollBack(ctx context.Context, conn *sql.Conn) {
	ctx, cancel := l.Clock.WithTimeout(context.WithoutCancel(ctx), endLimit)
	defer cancel()
	_, err := conn.ExecContext(ctx, "ROLLBACK")
	giveBack(conn, err)
}

// giveBack returns a connection to the pool. After an error its transaction may still be open,
// so it is closed instead, and the database rolls back.
func giveBack(conn *sql.Conn, err error) {
	if err != nil {
		_ = conn.Raw(func(any) error { return driver.ErrBadConn }) // tells the pool that it is broken
	}
	_ = conn.Close()
}

// holder is a lock.Lease. It inherits the fields and methods of Locker and Grant.
type holder struct {
	Locker
	*lock.Grant
	conn *sql.Conn
}

// Locker implements lock.Locker. Only DB is required, and the methods take no options.
type Locker struct {
	DB     *sql.DB
	Clock  clock.Clock // default: real time
	Owners lock.Owners // only for Lease.Owner; the database knows the holder by its transaction
}

// endLimit is the longest wait for the answer to COMMIT or ROLLBACK.
const endLimit = 3 * time.Second

func (l Locker) withDefaults() Locker {
	l.Clock = clock.Or(l.Clock)
	return l
}

func check(key string, opts []lock.Option) error {
	if key == "" || len(opts) > 0 {
		return fmt.Errorf("%w: this lock needs a key, and takes no options", lock.ErrInvalid)
	}
	return nil
}
