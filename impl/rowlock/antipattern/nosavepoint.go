package antipattern

import (
	"context"
	"database/sql"

	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// NoSavepoint continues a transaction after NOWAIT has found a locked row. On PostgreSQL
// that error aborts the transaction, so every later statement fails, even for a free row.
// InnoDB rolls back only the statement, so there it works.
type NoSavepoint struct {
	DB      *sql.DB
	Dialect dialect.Dialect
	// Table has the columns "item" and "quantity".
	Table string
}

// DeductEither takes one of the first available item, and returns its name.
func (n NoSavepoint) DeductEither(ctx context.Context, items []string) (taken string, err error) {
	tx, err := n.DB.BeginTx(ctx, nil)
	if err != nil {
		return "", err
	}
	defer tx.Rollback() //nolint:errcheck // after a commit there is nothing to undo
	look := n.Dialect.Rewrite("SELECT quantity FROM "+n.Table+" WHERE item = ? FOR UPDATE NOWAIT", nil)
	take := n.Dialect.Rewrite("UPDATE "+n.Table+" SET quantity = quantity - 1 WHERE item = ?", nil)
	for _, item := range items {
		var quantity int64
		if err = tx.QueryRowContext(ctx, look, item).Scan(&quantity); err != nil || quantity == 0 {
			continue
		}
		if _, err = tx.ExecContext(ctx, take, item); err != nil {
			return "", err
		}
		return item, tx.Commit()
	}
	return "", err
}
