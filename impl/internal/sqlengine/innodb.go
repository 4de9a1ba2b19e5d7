package sqlengine

import (
	"context"
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// TableOptions returns the text that follows the closing bracket of a CREATE TABLE.
func TableOptions(d dialect.Dialect) string {
	if d.Kind() == dialect.KindMySQL {
		return " ENGINE = InnoDB"
	}
	return ""
}

// ReadRow runs a query and scans its first row, as rowlock.DB.One does.
type ReadRow func(ctx context.Context, query string, args []any, dest ...any) error

// engineOf always returns one row. The engine is empty for a view or a missing table.
const engineOf = "SELECT COALESCE(MAX(ENGINE), '') FROM information_schema.TABLES" + ofTable

// RequireInnoDB returns lock.ErrInvalid if one of the MySQL tables has another
// engine: MyISAM, Aria and MEMORY silently ignore FOR UPDATE and ROLLBACK. It sends
// one query for each table, and none to other databases. Missing tables pass.
func RequireInnoDB(ctx context.Context, d dialect.Dialect, read ReadRow, tables ...string) error {
	if d.Kind() != dialect.KindMySQL {
		return nil
	}
	for _, table := range tables {
		var engine string
		if err := read(ctx, engineOf, tableArgs(table), &engine); err != nil {
			return fmt.Errorf("look up the engine of table %s: %w", table, err)
		}
		if engine != "" && !strings.EqualFold(engine, "InnoDB") {
			return fmt.Errorf("%w: table %s uses the engine %q, but needs InnoDB's row locks and transactions: "+
				"run ALTER TABLE %[2]s ENGINE = InnoDB", lock.ErrInvalid, table, engine)
		}
	}
	return nil
}
