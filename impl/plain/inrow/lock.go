// Package inrow is a PostgreSQL row lock to read and copy: a transaction
// that has selected the row FOR UPDATE. Nothing expires. Waiters queue in
// the database, and the lock ends with the transaction or its connection.
// Use DoTx to write to that database, and Do for any other work.
//
//	CREATE TABLE lockstep_rows (name text PRIMARY KEY);
package inrow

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
	ErrHeld = errors.New("the lock is held")
	// ErrLost means that the lock ended before we released it.
	ErrLost = errors.New("the lock was lost")
)

// Lock describes a lock. Set every field; only Wait may be zero.
type Lock struct {
	DB   *sql.DB       // has the table above; try the driver pgx/stdlib
	Key  string        // the lock's name
	Wait time.Duration // how long to wait for the lock; 0 tries once
}

// Work runs under the lock. It must stop as soon as ctx ends, because the
// lock is then lost (the cause is ErrLost) or no longer checked. There is
// no token with which a storage could refuse a former holder's write.
type Work func(ctx context.Context) error

// TxWork runs under the lock, which protects only its statements on tx.
type TxWork func(ctx context.Context, tx *sql.Tx) error

// DoTx takes the lock, and calls work with the lock's own transaction. It
// commits unless work fails or ctx has ended. It needs no watchdog, since
// a lost lock commits nothing. If the reply to the commit is lost, DoTx
// fails although the writes may stand.
func (l Lock) DoTx(ctx context.Context, work TxWork) error {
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
func (l Lock) Do(ctx context.Context, work Work) (err error) {
	tx, err := l.begin(ctx)
	if err != nil {
		return err
	}
	defer func() { err = combine(err, release(tx)) }()
	return hold(ctx, tx, work)
}

// FOR UPDATE on a missing row would lock nothing, so we insert it first.
const insertSQL = `INSERT INTO lockstep_rows (name) VALUES ($1)
	ON CONFLICT (name) DO NOTHING`

// begin returns a transaction that holds the lock.
func (l Lock) begin(ctx context.Context) (*sql.Tx, error) {
	if l.Key == "" {
		return nil, errors.New("the lock needs a Key")
	}
	if _, err := l.DB.ExecContext(ctx, insertSQL, l.Key); err != nil {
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

const lockSQL = `SELECT name FROM lockstep_rows WHERE name = %s FOR UPDATE`

// literal returns key as SQL, in hex so that no key can act as code. With
// a parameter in its place, PostgreSQL would keep the query's snapshot, and
// a CREATE INDEX CONCURRENTLY in the work would wait for us for ever.
func literal(key string) string {
	const form = "convert_from(decode('%x', 'hex'), pg_client_encoding())"
	return fmt.Sprintf(form, key)
}

// postgresError matches the errors of both pgx and lib/pq.
type postgresError interface{ SQLState() string }

const lockNotAvailable = "55P03" // PostgreSQL's code: the row stayed locked

// acquire locks the row. The waiting is done by the database.
func (l Lock) acquire(ctx context.Context, tx *sql.Tx) error {
	query := fmt.Sprintf(lockSQL, literal(l.Key))
	if ms := l.Wait.Milliseconds(); ms <= 0 {
		query += " NOWAIT"
	} else {
		setLimit := fmt.Sprintf("SET LOCAL lock_timeout = %d", ms)
		if _, err := tx.ExecContext(ctx, setLimit); err != nil {
			return err
		}
	}
	result, err := tx.ExecContext(ctx, query)
	var pg postgresError
	if errors.As(err, &pg) && pg.SQLState() == lockNotAvailable {
		return ErrHeld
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
func hold(ctx context.Context, tx *sql.Tx, work Work) error {
	held, stop := context.WithCancelCause(ctx)
	stopped := make(chan struct{})
	go func() {
		defer close(stopped)
		watchdog(held, tx, func() { stop(ErrLost) })
	}()
	defer func() {
		stop(nil)
		<-stopped // so that tx is free for the release
	}()
	err := work(held)
	return combine(err, loss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func loss(held context.Context) error {
	if context.Cause(held) == ErrLost {
		return ErrLost
	}
	return nil
}

// watchdog pings every second until ctx ends, so that the transaction
// never looks idle. It calls lost if the connection is broken or silent.
func watchdog(ctx context.Context, tx *sql.Tx, lost func()) {
	for sleep(ctx, time.Second) {
		if err := ping(ctx, tx); err != nil {
			lost()
			return
		}
	}
}

// ping finishes even if ctx ends. Cancelling a statement aborts its
// transaction, which would free the row while work is still running.
func ping(ctx context.Context, tx *sql.Tx) error {
	ctx = context.WithoutCancel(ctx)
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	_, err := tx.ExecContext(ctx, "SELECT 1")
	return err
}

// release ends the transaction, which has written nothing. If that fails,
// the connection is broken, and the row may have been free for a while.
func release(tx *sql.Tx) error {
	if err := tx.Rollback(); err != nil {
		return fmt.Errorf("%w: %w", ErrLost, err)
	}
	return nil
}

// sleep waits for d. It returns false if ctx ends first.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

// combine joins two errors. If both report the loss, it keeps the first.
func combine(err, next error) error {
	if errors.Is(err, ErrLost) && errors.Is(next, ErrLost) {
		return err
	}
	return errors.Join(err, next)
}

// Limits, with the lessons that show them. To watch one, get
// github.com/lockstep-sim/lockstep and run "lockstep choose/02".
//
//   - In Do, a holder learns of a loss only at its next ping, and no token
//     stops its writes (choose/02). DoTx sends no pings (database/04). Its
//     work is always READ COMMITTED, even if your default is SERIALIZABLE.
//   - If the holder's host vanishes, the row can stay locked for hours.
//     Set idle_in_transaction_session_timeout, say to 10 s (database/04).
//   - Every holder and waiter occupies a connection. Wait bounds neither
//     the wait for one (database/05) nor that for a table lock, as in ALTER
//     TABLE. A queued waiter can take a multiple of Wait (database/08).
//   - BeginTx and Rollback can hang on a silent connection (database/04).
//   - The row must be this lock's alone, and nobody may delete it
//     (database/12). Under row security it needs an UPDATE policy. With a
//     default above READ COMMITTED, its INSERT can fail with error 40001.
//   - Keep the work short, because an open transaction holds back VACUUM.
//     A waiter stalls CREATE INDEX CONCURRENTLY, also in the holder's work.
//     A holder that asks again waits for itself (redis/08).
