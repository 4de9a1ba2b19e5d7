package rowlock

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Tx is an open transaction. It is valid until the function that [DB.InTx] calls returns,
// and is not safe for concurrent use.
//
// Statements use ? for their arguments on every database, and {lock} at the end of a
// SELECT that should lock its rows; see [dialect.Dialect.Rewrite]. In a statement without
// arguments a ? stays, as PostgreSQL's operators of jsonb need. Once the transaction has
// ended, as after a deadlock, every statement fails with [ErrAborted].
//
// SQL that plainly ends the transaction is lock.ErrInvalid and is not sent, such as COMMIT or, on
// MySQL, TRUNCATE, CREATE TABLE and LOAD DATA with ALGORITHM = BULK.
//
// On MySQL a commit can also hide in a statement such as CALL or EXECUTE. So anything but a query,
// a write, LOAD DATA, a savepoint, the CREATE or DROP of a temporary table, or a SET of user variables or
// of common settings such as foreign_key_checks must be last in its text, and costs two more requests,
// which check that the transaction is still the same.
// If it is not, also after a deadlock, the error is [ErrAborted] and lock.ErrUnknownOutcome, and nothing
// is retried: the locks are gone, and the earlier writes and those of that statement may have been committed.
//
// That check uses a savepoint. So a procedure's savepoints end with its CALL, and its ROLLBACK TO an older
// savepoint counts as an end; use [Tx.Try] instead. ROW_COUNT() or SHOW WARNINGS right after such a
// statement is lock.ErrInvalid, because the answer would describe the check.
//
// MariaDB refuses savepoints once the transaction has read an Aria table. Such a statement then fails,
// and so does [Tx.Try]. A further [InLease] loses the lock.
type Tx struct {
	db      *DB
	conn    *sql.Conn
	wait    Wait
	script  script
	aborted error  // the error that has undone the transaction
	suspect error  // an error that may have undone it
	ended   bool   // no savepoint can bring the transaction back
	reading bool   // Each has open rows, which occupy the connection
	checked bool   // the latest statement went through sendChecked
	onEnd   func() // if not nil, called when ended is set
	depth   int    // of the calls of Try
}

// Dialect returns the dialect of the database.
func (t *Tx) Dialect() dialect.Dialect { return t.db.cfg.Dialect }

// Exec runs a statement and returns how many rows it changed. MySQL does not count a row
// that already had the new values.
func (t *Tx) Exec(ctx context.Context, statement string, args ...any) (changed int64, err error) {
	err = t.guard(ctx, statement, func() error {
		r, err := t.conn.ExecContext(ctx, t.rewrite(statement, args), args...) // the caller's statement, in the transaction
		changed, err = sqlengine.Changed(r, err)
		return err
	})
	return changed, err
}

// One reads the first row of the result, or returns [ErrNoRow].
func (t *Tx) One(ctx context.Context, query string, args []any, dest ...any) error {
	found := false
	err := t.Each(ctx, query, args, func(scan func(...any) error) error {
		if found {
			return nil
		}
		found = true
		return scan(dest...)
	})
	if err == nil && !found {
		err = ErrNoRow
	}
	return err
}

// Each calls row for every row of the result, with the function that reads it.
// Except on SQLite, a statement inside row is lock.ErrInvalid and is not sent: collect
// the rows first.
//
// If row returns an error, Each stops and returns it, and the transaction stays usable. If the
// query itself fails, even in a row that was not read, Each returns the query's error instead.
func (t *Tx) Each(ctx context.Context, query string, args []any, row func(scan func(...any) error) error) error {
	var stopped error
	err := t.guard(ctx, query, func() error {
		rows, err := t.conn.QueryContext(ctx, t.rewrite(query, args), args...)
		if err != nil {
			return err
		}
		defer rows.Close() // in case row panics
		t.reading = t.Dialect().Kind() != dialect.KindSQLite
		defer func() { t.reading = false }()
		for stopped == nil && rows.Next() {
			stopped = row(rows.Scan)
		}
		return cmp.Or(rows.Close(), rows.Err()) // Close reads the remaining rows and results, which may fail
	})
	return cmp.Or(err, stopped)
}

// guard sends a statement only while the transaction is open. After a rollback by
// the database, the statement would commit by itself.
func (t *Tx) guard(ctx context.Context, statement string, send func() error) error {
	mayEnd, err := screen(t.Dialect().Kind(), statement)
	if t.reading { // the driver would hang, or close the connection and so free the locks
		err = errReading
	} else if err == nil && t.checked && asksAboutPrevious(statement) {
		err = errCleared
	}
	if err != nil {
		return fmt.Errorf("rowlock: %w: %w", lock.ErrInvalid, err)
	}
	if err := t.usable(ctx); err != nil {
		return fmt.Errorf("rowlock: %w", err)
	}
	t.checked = mayEnd
	if mayEnd {
		err = t.sendChecked(ctx, send)
	} else {
		err = send()
	}
	switch {
	case err == nil, t.ended:
	case t.db.isVictim(err):
		t.end(err)
	case t.Dialect().Kind() == dialect.KindPostgres:
		t.aborted = err
	default:
		t.suspect = err
	}
	return t.explain(err)
}

// send executes statements that control the transaction, up to the first error.
func (t *Tx) send(ctx context.Context, statements ...string) error {
	for _, statement := range statements {
		if _, err := t.conn.ExecContext(ctx, statement); err != nil {
			return err
		}
	}
	return nil
}

// explain adds [ErrBusy] or [ErrWaitTimeout] to the error for a locked row. The
// databases' codes do not distinguish the two reliably, so the transaction's Wait
// decides.
func (t *Tx) explain(err error) error {
	if t.db.cfg.Dialect.Class(err) != dialect.Busy {
		return err
	}
	if t.wait.mode == noWait {
		return fmt.Errorf("%w: %w", ErrBusy, err)
	}
	return fmt.Errorf("%w: %w", ErrWaitTimeout, err)
}

func (t *Tx) rewrite(statement string, args []any) string {
	d := t.Dialect()
	return sqlengine.Rewrite(d, statement, map[string]string{"lock": t.wait.clause(d.Kind())}, args)
}
