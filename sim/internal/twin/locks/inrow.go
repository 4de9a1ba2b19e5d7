// Code generated from impl/plain/inrow/lock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/inrow/lock.go:8

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"
)

var (
	// ErrHeld means that no try within Wait found the lock free. If ctx
	// ends first, even on a busy lock, you get the error of ctx instead.
	ErrInrowHeld = twin.ErrHeld
	// ErrLost means that the lock ended before we released it.
	ErrInrowLost = twin.ErrLost
)

// Lock describes a lock. Set every field; only Wait may be zero.
type InrowLock struct {
	DB   *sql.DB       // has the table above; try the driver pgx/stdlib
	Key  string        // the lock's name
	Wait time.Duration // how long to wait for the lock; 0 tries once
}

// Work runs under the lock. It must stop as soon as ctx ends, because the
// lock is then lost (the cause is ErrLost) or no longer checked. There is
// no token with which a storage could refuse a former holder's write.
type InrowWork func(ctx context.Context) error

// TxWork runs under the lock, which protects only its statements on tx.
type InrowTxWork func(ctx context.Context, tx *sql.Tx) error

// DoTx takes the lock, and calls work with the lock's own transaction. It
// commits unless work fails or ctx has ended. It needs no watchdog, since
// a lost lock commits nothing. If the reply to the commit is lost, DoTx
// fails although the writes may stand.
func (l InrowLock) DoTx(ctx context.Context, work InrowTxWork) error {
	tx, err := l.begin(ctx)
	if err != nil {
		return err
	}
	defer tx.Rollback() //nolint:errcheck // fails after a commit

	// Wait is only for the lock. Work gets the default, not your own SET.
	const noLimit = "SET LOCAL lock_timeout = DEFAULT"
	if _, err := tx.ExecContext(ctx, noLimit); err != nil {
		return err
	}
	if err := work(ctx, tx); err != nil {
		return err
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	return tx.Commit() // stores the writes and unlocks, in one step
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l InrowLock) Do(ctx context.Context, work InrowWork) (err error) {
	tx, err := l.begin(ctx)
	if err != nil {
		return err
	}
	defer func() { err = inrowCombine(err, inrowRelease(tx)) }()
	return inrowHold(ctx, tx, work)
}

// FOR UPDATE on a missing row would lock nothing, so we insert it first.
const inrowInsertSQL = `INSERT INTO lockstep_rows (name) VALUES ($1)
	ON CONFLICT (name) DO NOTHING`

// begin returns a transaction that holds the lock.
func (l InrowLock) begin(ctx context.Context) (*sql.Tx, error) {
	if l.Key == "" {
		return nil, errors.New("the lock needs a Key")
	}
	if _, err := l.DB.ExecContext(ctx, inrowInsertSQL, l.Key); err != nil {
		return nil, err
	}
	// At a higher level, work would see the data from before our wait.
	level := &sql.TxOptions{Isolation: sql.LevelReadCommitted}
	// With ctx itself, its end would free the row while work still runs.
	tx, err := l.DB.BeginTx(context.WithoutCancel(ctx), level)
	if err != nil {
		return nil, err
	}
	if err := l.acquire(ctx, tx); err != nil {
		_ = tx.Rollback() // we have no lock to lose
		return nil, err
	}
	return tx, nil
}

const inrowLockSQL = `SELECT name FROM lockstep_rows WHERE name = %s FOR UPDATE`

// literal returns key as SQL, in hex so that no key can act as code. With
// a parameter in its place, PostgreSQL would keep the query's snapshot, and
// a CREATE INDEX CONCURRENTLY in the work would wait for us for ever.
func inrowLiteral(key string) string {
	const form = "convert_from(decode('%x', 'hex'), pg_client_encoding())"
	return fmt.Sprintf(form, key)
}

// postgresError matches the errors of both pgx and lib/pq.
type inrowPostgresError interface{ SQLState() string }

const inrowLockNotAvailable = "55P03" // PostgreSQL's code: the row stayed locked

// acquire locks the row. The waiting is done by the database.
func (l InrowLock) acquire(ctx context.Context, tx *sql.Tx) error {
	query := fmt.Sprintf(inrowLockSQL, inrowLiteral(l.Key))
	if ms := l.Wait.Milliseconds(); ms <= 0 {
		query += " NOWAIT"
	} else {
		setLimit := fmt.Sprintf("SET LOCAL lock_timeout = %d", ms)
		if _, err := tx.ExecContext(ctx, setLimit); err != nil {
			return err
		}
	}
	result, err := tx.ExecContext(ctx, query)
	var pg inrowPostgresError
	if errors.As(err, &pg) && pg.SQLState() == inrowLockNotAvailable {
		return ErrInrowHeld
	}
	if err != nil {
		return err
	}
	locked, err := result.RowsAffected()
	if err == nil && locked == 0 {
		return sql.ErrNoRows // without a row, nothing is locked
	}
	return err
}

// hold calls work, with a watchdog beside it.
func inrowHold(ctx context.Context, tx *sql.Tx, work InrowWork) error {
	held, stop := context.WithCancelCause(ctx)
	stopped := make(chan struct{})
	twin.Go(ctx, func() {
		defer close(stopped)
		inrowWatchdog(held, tx, func() { stop(ErrInrowLost) })
	})
	defer func() {
		stop(nil)
		twin.Select(ctx, stopped) // so that tx is free for the release
	}()
	err := work(held)
	return inrowCombine(err, inrowLoss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func inrowLoss(held context.Context) error {
	if context.Cause(held) == ErrInrowLost {
		return ErrInrowLost
	}
	return nil
}

// watchdog pings every second until ctx ends, so that the transaction
// never looks idle. It calls lost if the connection is broken or silent.
func inrowWatchdog(ctx context.Context, tx *sql.Tx, lost func()) {
	for inrowSleep(ctx, time.Second) {
		if err := inrowPing(ctx, tx); err != nil {
			lost()
			return
		}
	}
}

// ping finishes even if ctx ends. Cancelling a statement aborts its
// transaction, which would free the row while work is still running.
func inrowPing(ctx context.Context, tx *sql.Tx) error {
	ctx = context.WithoutCancel(ctx)
	ctx, cancel := twin.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	_, err := tx.ExecContext(ctx, "SELECT 1")
	return err
}

// release ends the transaction, which has written nothing. If that fails,
// the connection is broken, and the row may have been free for a while.
func inrowRelease(tx *sql.Tx) error {
	if err := tx.Rollback(); err != nil {
		return fmt.Errorf("%w: %w", ErrInrowLost, err)
	}
	return nil
}

// sleep waits for d. It returns false if ctx ends first.
func inrowSleep(ctx context.Context, d time.Duration) bool {
	switch twin.Select(ctx, twin.After(ctx, d), ctx.Done()) {
	case 0:
	case 1:
	}
	return ctx.Err() == nil
}

// combine joins two errors. If both report the loss, it keeps the first.
func inrowCombine(err, next error) error {
	if errors.Is(err, ErrInrowLost) && errors.Is(next, ErrInrowLost) {
		return err
	}
	return errors.Join(err, next)
}
