// Code generated from impl/plain/internal/inrow-tx/lock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/inrow-tx/lock.go:6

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
	ErrInrowTxHeld = twin.ErrHeld
)

// Lock describes a lock. Set every field; only Wait may be zero.
type InrowTxLock struct {
	DB   *sql.DB       // has the table above; try the driver pgx/stdlib
	Key  string        // the lock's name
	Wait time.Duration // how long to wait for the lock; 0 tries once
}

// Work runs under the lock, which protects only its statements on tx.
type InrowTxWork func(ctx context.Context, tx *sql.Tx) error

// FOR UPDATE on a missing row would lock nothing, so Do inserts it first.
const inrowTxInsertSQL = `INSERT INTO lockstep_rows (name) VALUES ($1)
	ON CONFLICT (name) DO NOTHING`

// Do takes the lock, calls work, and commits unless work fails. If the
// reply to the commit is lost, Do fails although the writes may stand.
func (l InrowTxLock) Do(ctx context.Context, work InrowTxWork) error {
	if l.Key == "" {
		return errors.New("the lock needs a Key")
	}
	if _, err := l.DB.ExecContext(ctx, inrowTxInsertSQL, l.Key); err != nil {
		return err
	}
	// Not BeginTx: it rolls back when ctx ends, perhaps while work runs.
	tx, err := l.DB.Begin()
	if err != nil {
		return err
	}
	defer tx.Rollback() //nolint:errcheck // fails after a commit
	if err := l.acquire(ctx, tx); err != nil {
		return err
	}
	if err := work(ctx, tx); err != nil {
		return err
	}
	return tx.Commit() // stores the writes and unlocks, in one step
}

const inrowTxLockSQL = `SELECT name FROM lockstep_rows WHERE name = %s FOR UPDATE`

// literal returns key as SQL, in hex so that no key can act as code. With
// a parameter in its place, PostgreSQL would keep the query's snapshot, and
// a CREATE INDEX CONCURRENTLY in the work would wait for us for ever.
func inrowTxLiteral(key string) string {
	const form = "convert_from(decode('%x', 'hex'), pg_client_encoding())"
	return fmt.Sprintf(form, key)
}

// postgresError matches the errors of both pgx and lib/pq.
type inrowTxPostgresError interface{ SQLState() string }

const inrowTxLockNotAvailable = "55P03" // PostgreSQL's code: the row stayed locked

// acquire locks the row. The waiting is done by the database.
func (l InrowTxLock) acquire(ctx context.Context, tx *sql.Tx) error {
	query := fmt.Sprintf(inrowTxLockSQL, inrowTxLiteral(l.Key))
	if ms := l.Wait.Milliseconds(); ms <= 0 {
		query += " NOWAIT"
	} else {
		setLimit := fmt.Sprintf("SET LOCAL lock_timeout = %d", ms)
		if _, err := tx.ExecContext(ctx, setLimit); err != nil {
			return err
		}
	}
	result, err := tx.ExecContext(ctx, query)
	var pg inrowTxPostgresError
	if errors.As(err, &pg) && pg.SQLState() == inrowTxLockNotAvailable {
		return ErrInrowTxHeld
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
