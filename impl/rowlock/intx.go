package rowlock

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// InTx runs work in a transaction and commits if work returns nil. Otherwise it rolls
// back and returns the error of work.
//
// After a deadlock or a serialization failure InTx retries the whole transaction, so any
// effect of work outside it must be safe to repeat. If the connection breaks during the
// commit, the error is also lock.ErrUnknownOutcome.
//
// Only ctx limits how long InTx waits for an answer, so give it a deadline.
//
// Keep work short, and do not call other services from it: it occupies a connection of
// the pool, and blocks other transactions that need the same rows.
func (d *DB) InTx(ctx context.Context, w Wait, work func(context.Context, *Tx) error) error {
	err := d.inTx(ctx, w, work)
	if _, inCommit := errors.AsType[commitError](err); inCommit && d.cfg.Dialect.Class(err) == dialect.Unknown {
		return fmt.Errorf("%w: %w", lock.ErrUnknownOutcome, err)
	}
	return err
}

// commitError marks the error of a COMMIT.
type commitError struct{ cause error }

func (e commitError) Error() string { return fmt.Sprintf("rowlock: commit: %v", e.cause) }

func (e commitError) Unwrap() error { return e.cause }

// inTx is InTx for callers that handle an unanswered commit themselves.
func (d *DB) inTx(ctx context.Context, w Wait, work func(context.Context, *Tx) error) error {
	pause := &sqlengine.Backoff{Min: pauseMin, Max: pauseMax, Rand: d.cfg.Rand}
	_, err := sqlengine.Retry(ctx, d.cfg.Clock, pause, d.cfg.Tries, d.isVictim,
		func(ctx context.Context) (struct{}, error) { return struct{}{}, d.runOnce(ctx, w, work) })
	return err
}

// isVictim reports whether a deadlock or a conflict has rolled the transaction back.
func (d *DB) isVictim(err error) bool { return d.cfg.Dialect.Class(err) == dialect.Retry }

func (d *DB) runOnce(ctx context.Context, w Wait, work func(context.Context, *Tx) error) (err error) {
	tx, err := d.begin(ctx, w)
	if err != nil {
		return fmt.Errorf("rowlock: begin: %w", err)
	}
	committed := false
	defer func() { // also if work panics
		if sqlengine.ReadOnly(err) {
			sqlengine.Discard(tx.conn) // the server rolls back
		} else if !committed {
			tx.rollback(ctx)
		}
	}()
	if err := work(ctx, tx); err != nil {
		return err
	}
	if err := tx.usable(ctx); err != nil { // COMMIT would report success
		return fmt.Errorf("rowlock: commit: %w", err)
	}
	if err := tx.commit(ctx); err != nil {
		return err
	}
	committed = true
	return nil
}

// begin takes a connection from the pool and starts a transaction on it. An idle
// connection may have died, for example in a restart. Like [sql.DB.BeginTx], begin
// then takes another: at most as many as were open, and then a new one.
func (d *DB) begin(ctx context.Context, w Wait) (*Tx, error) {
	for old := d.db.Stats().OpenConnections; ; old-- {
		tx, lost, err := d.beginOnce(ctx, w)
		if !lost || old <= 0 || ctx.Err() != nil {
			return tx, err
		}
	}
}

// beginOnce is begin with the first connection that the pool gives. It reports
// whether that one turned out to be lost.
func (d *DB) beginOnce(ctx context.Context, w Wait) (_ *Tx, lost bool, _ error) {
	conn, err := sqlengine.Conn(ctx, d.db)
	if err != nil {
		return nil, false, err
	}
	tx := &Tx{db: d, conn: conn, wait: w, script: w.script(d.cfg)}
	if d.cfg.Dialect.Kind() == dialect.KindSQLite {
		err = tx.setBusyTimeout(ctx)
	}
	if err == nil {
		err = tx.send(ctx, slices.Concat(tx.script.setUp, tx.script.begin)...) // begin the transaction
	}
	if err != nil {
		return nil, !tx.rollback(ctx), tx.explain(err)
	}
	return tx, false, nil
}

// setBusyTimeout sets how long SQLite waits for the database. It reads the old value
// first, because PRAGMA can only restore a literal number.
func (t *Tx) setBusyTimeout(ctx context.Context) error {
	var before int64
	if err := t.conn.QueryRowContext(ctx, "PRAGMA busy_timeout").Scan(&before); err != nil {
		return err
	}
	limit := t.wait.millis()
	if t.wait.mode == noWait {
		limit = 0
	}
	t.script.end = []string{fmt.Sprintf("PRAGMA busy_timeout = %d", before)}
	_, err := t.conn.ExecContext(ctx, fmt.Sprintf("PRAGMA busy_timeout = %d", limit))
	return err
}

func (t *Tx) commit(ctx context.Context) error {
	if _, err := t.conn.ExecContext(ctx, "COMMIT"); err != nil {
		return commitError{err}
	}
	t.returnConn(ctx)
	return nil
}

// rollback undoes the transaction even if ctx has ended. If that fails, it closes
// the connection, so that the server rolls back, and reports false.
func (t *Tx) rollback(ctx context.Context) bool {
	ctx, cancel := t.db.detached(ctx)
	defer cancel()
	_, err := t.conn.ExecContext(ctx, "ROLLBACK")
	if err != nil && !t.noTransaction(err) {
		sqlengine.Discard(t.conn)
		return false
	}
	t.returnConn(ctx)
	return true
}

// noTransaction reports whether err is SQLite's refusal of a ROLLBACK outside a
// transaction, as after a BEGIN that found the database busy.
func (t *Tx) noTransaction(err error) bool {
	return t.db.cfg.Dialect.Kind() == dialect.KindSQLite && t.db.cfg.Dialect.Class(err) == dialect.Rejected
}

// returnConn restores the connection's settings and returns it to the pool. If that
// fails, it closes the connection.
func (t *Tx) returnConn(ctx context.Context) {
	if t.send(ctx, t.script.end...) != nil {
		sqlengine.Discard(t.conn)
		return
	}
	_ = t.conn.Close() // fails only if it is closed already
}
