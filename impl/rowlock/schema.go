package rowlock

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
)

// createSchema runs CREATE TABLE statements. names maps their placeholders to
// tables, and {name} is the column type for names. On MySQL the tables use InnoDB;
// an existing one with another engine is lock.ErrInvalid.
func (d *DB) createSchema(ctx context.Context, names map[string]string, statements ...string) error {
	tables := slices.Sorted(maps.Values(names))
	names["name"] = sqlengine.NameType(d.cfg.Dialect)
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
