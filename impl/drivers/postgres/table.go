package postgres

import (
	"context"
	"database/sql"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/sqlurl"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
)

// locate returns the schema of the URL's lock table, unless the table's name contains one.
func (c *connector) locate(
	ctx context.Context, db *sql.DB, a lock.Address, s sqlurl.Settings,
) (sqlengine.Location, error) {
	table, named, params := s.Lock.Table, sqlurl.SchemaName(a.Params), c.hosts[0].RuntimeParams
	if _, err := sqllock.New(db, s.Lock); err != nil { // a bad setting must not create a table
		return sqlengine.Location{}, err
	}
	statements, err := sqllock.Schema(s.Lock)
	if err != nil || strings.Contains(table, ".") {
		return sqlengine.Location{}, err
	}
	if named != "" && params["search_path"] == "" {
		return sqlengine.Location{Schema: named}, c.refuseStrayTable(ctx, db, a, named, table)
	}
	if err := verifyPath(ctx, db, askedPath(params)); err != nil {
		return sqlengine.Location{}, err
	}
	schema := sqlengine.Schema{
		Dialect: s.Lock.Dialect, Tables: []string{table, table + "_floor"}, Statements: statements,
		Read: sqlengine.Pool{DB: db}.One,
		Exec: func(ctx context.Context, statement string, args ...any) (int64, error) {
			return sqlengine.Changed(db.ExecContext(ctx, statement, args...))
		},
	}
	location, err := schema.Resolve(ctx, named, s.Schema)
	if location.Schema == "" { // the mutex looks again, and gives the warning itself
		return sqlengine.Location{}, err
	}
	return location, nil
}
