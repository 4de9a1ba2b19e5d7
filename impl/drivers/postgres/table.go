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

// namedSchema returns the schema that the URL names, or "". A value such as t or 0 is a name
// only if the database has that schema, and otherwise true or false.
func namedSchema(ctx context.Context, db *sql.DB, p *lock.Params) (string, error) {
	name := p.String("schema", "")
	if !sqlengine.LooksLikeFlag(name) {
		return sqlurl.SchemaName(p), nil
	}
	var exists bool
	err := db.QueryRowContext(ctx, "SELECT to_regnamespace(quote_ident($1)) IS NOT NULL", name).Scan(&exists)
	if !exists {
		return "", err
	}
	return name, nil
}

// locate returns the schema of the URL's lock table, unless the table's name contains one.
func (c *connector) locate(ctx context.Context, db *sql.DB, s sqlurl.Settings, named string) (sqlengine.Location, error) {
	table, params := s.Lock.Table, c.hosts[0].RuntimeParams
	statements, err := sqllock.Schema(s.Lock)
	if err != nil || strings.Contains(table, ".") {
		return sqlengine.Location{}, err
	}
	schema := sqlengine.Schema{
		Dialect: s.Lock.Dialect, Tables: []string{table, table + "_floor"}, Statements: statements,
		ForLock: true, AskedPath: askedPath(params), Read: sqlengine.Pool{DB: db}.One,
		Exec: func(ctx context.Context, statement string, args ...any) (int64, error) {
			return sqlengine.Changed(db.ExecContext(ctx, statement, args...))
		},
	}
	if named != "" && params["search_path"] == "" && !sqlengine.LooksLikeFlag(named) {
		return sqlengine.Location{Schema: named}, schema.CheckNamed(ctx, named)
	}
	if err := verifyPath(ctx, db, schema.AskedPath); err != nil {
		return sqlengine.Location{}, err
	}
	location, err := schema.Resolve(ctx, named, s.Schema)
	if location.Schema == "" { // the mutex looks again, and gives the warning itself
		return sqlengine.Location{}, err
	}
	return location, nil
}
