package rowlock

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
)

// createSchema runs a CREATE TABLE for each missing table. names maps placeholders to
// tables, and {name} is the column type for names. On MySQL the tables use InnoDB;
// an existing one with another engine is lock.ErrInvalid.
func (d *DB) createSchema(ctx context.Context, names map[string]string, statements ...string) error {
	s := sqlengine.Schema{Dialect: d.cfg.Dialect, Read: d.One, Exec: d.execDDL, Tables: slices.Sorted(maps.Values(names))}
	names["name"] = sqlengine.NameType(d.cfg.Dialect)
	for _, statement := range statements {
		s.Statements = append(s.Statements, d.cfg.Dialect.Rewrite(statement, names)+sqlengine.TableOptions(d.cfg.Dialect))
	}
	if err := s.Create(ctx); err != nil {
		return fmt.Errorf("rowlock: %w", err)
	}
	return nil
}

// execDDL is Exec without its check of autocommit, which CREATE TABLE does not need.
func (d *DB) execDDL(ctx context.Context, statement string, args ...any) (int64, error) {
	_, err := d.db.ExecContext(ctx, statement, args...)
	return 0, err
}

func inTable(table, statement string) string {
	return strings.ReplaceAll(statement, "{table}", table)
}
