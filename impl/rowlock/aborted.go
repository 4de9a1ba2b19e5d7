package rowlock

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// mysqlInTransaction is ER_CANT_CHANGE_TX_CHARACTERISTICS.
const mysqlInTransaction = 1568

// end records that the transaction is over, and its locks are free.
func (t *Tx) end(cause error) {
	t.aborted, t.ended = cause, true
	if t.onEnd != nil {
		t.onEnd()
	}
}

// sendChecked sends a statement that may end the transaction, and ends t unless it has not. A savepoint
// lasts only as long as its transaction, so it also exposes a procedure that commits and begins another.
func (t *Tx) sendChecked(ctx context.Context, send func() error) error {
	if err := t.send(ctx, "SAVEPOINT lockstep_same"); err != nil {
		return err
	}
	err := send()
	ctx, cancel := t.db.detached(ctx)
	defer cancel()
	if gone := t.send(ctx, "RELEASE SAVEPOINT lockstep_same"); gone != nil {
		cause := cmp.Or(err, gone)
		if t.Dialect().Class(cause).Transient() { // a deadlock may follow a commit, so its code must not invite a retry
			cause = errors.New(cause.Error())
		}
		t.end(fmt.Errorf("%w: it ended during a statement, which may have committed it: %w", lock.ErrUnknownOutcome, cause))
		return fmt.Errorf("rowlock: %w", t.usable(ctx))
	}
	return err
}

// usable returns [ErrAborted] if an error has undone the transaction. On MySQL and
// SQLite the error code does not show that: it depends on settings such as
// innodb_rollback_on_timeout and on clauses such as OR ROLLBACK.
func (t *Tx) usable(ctx context.Context) error {
	if t.suspect != nil && !t.isOpen(ctx) {
		t.end(t.suspect)
	}
	t.suspect = nil
	if t.aborted != nil {
		return fmt.Errorf("%w: %w", ErrAborted, t.aborted)
	}
	return nil
}

// isOpen sends a statement that the database refuses inside a transaction. If it is
// accepted, the ROLLBACK that follows reverts it.
func (t *Tx) isOpen(ctx context.Context) bool {
	ctx, cancel := t.db.detached(ctx)
	defer cancel()
	if t.Dialect().Kind() == dialect.KindSQLite {
		return t.Dialect().Class(t.send(ctx, "BEGIN")) == dialect.Rejected
	}
	refusal, ok := errors.AsType[*mysql.MySQLError](t.send(ctx, "SET TRANSACTION READ WRITE"))
	return ok && refusal.Number == mysqlInTransaction
}
