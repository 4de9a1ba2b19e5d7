package rowlock

import (
	"context"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
)

// schema returns a schema without tables. Unlike [DB.Exec] it works without autocommit.
func (d *DB) schema() sqlengine.Schema {
	exec := func(ctx context.Context, statement string, args ...any) (int64, error) {
		_, err := d.db.ExecContext(ctx, statement, args...)
		return 0, err
	}
	return sqlengine.Schema{Package: "rowlock", Dialect: d.cfg.Dialect, Read: d.One, Exec: exec}
}

func inTable(table, statement string) string {
	return strings.ReplaceAll(statement, "{table}", table)
}
