package rowlock

import (
	"context"
	"errors"
	"fmt"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// mysqlInTransaction is ER_CANT_CHANGE_TX_CHARACTERISTICS.
const mysqlInTransaction = 1568

// usable returns [ErrAborted] if an error has undone the transaction. On MySQL and
// SQLite the error code does not show that: it depends on settings such as
// innodb_rollback_on_timeout and on clauses such as OR ROLLBACK.
func (t *Tx) usable(ctx context.Context) error {
	if t.suspect != nil && !t.isOpen(ctx) {
		t.aborted = t.suspect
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
