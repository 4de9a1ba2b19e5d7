package rowlock

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// nameType is the column type that compares byte by byte. On MySQL a text column would
// treat "a" and "A" as equal.
var nameType = map[dialect.Kind]string{
	dialect.KindSQLite:   "TEXT",
	dialect.KindPostgres: "TEXT",
	dialect.KindMySQL:    "VARBINARY(255)",
}

// checkLength returns lock.ErrInvalid for a name that MySQL would truncate without a strict sql_mode.
func (d *DB) checkLength(what, name string) error {
	if d.Dialect().Kind() != dialect.KindMySQL || len(name) <= sqlengine.MaxKey {
		return nil
	}
	return sqlengine.CheckName(what, name)
}

// createSchema runs CREATE TABLE statements. names maps their placeholders to
// tables, and {name} is the column type for names. On MySQL the tables use InnoDB;
// an existing one with another engine is lock.ErrInvalid.
func (d *DB) createSchema(ctx context.Context, names map[string]string, statements ...string) error {
	tables := slices.Sorted(maps.Values(names))
	names["name"] = nameType[d.cfg.Dialect.Kind()]
	err := sqlengine.Create(ctx, func(ctx context.Context, statement string) error {
		_, err := d.db.ExecContext(ctx, d.cfg.Dialect.Rewrite(statement, names)+sqlengine.TableOptions(d.cfg.Dialect))
		return err
	}, names["table"], statements...)
	if err == nil {
		err = sqlengine.RequireInnoDB(ctx, d.cfg.Dialect, d.One, tables...)
	}
	if err != nil {
		return fmt.Errorf("rowlock: %w", err)
	}
	return nil
}

func inTable(table, statement string) string {
	return strings.ReplaceAll(statement, "{table}", table)
}
