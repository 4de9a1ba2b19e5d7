package sqlengine

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// nameType returns a column type that compares byte by byte. On MySQL a text column would
// treat "a" and "A" as equal.
func nameType(d dialect.Dialect) string {
	if d.Kind() == dialect.KindMySQL {
		return "VARBINARY(255)"
	}
	return "TEXT"
}

// CheckLength returns lock.ErrInvalid for a value that does not fit a column of nameType.
// Without a strict sql_mode, MySQL would truncate it and report success.
func CheckLength(d dialect.Dialect, what, value string) error {
	if d.Kind() != dialect.KindMySQL || len(value) <= MaxKey {
		return nil
	}
	return CheckName(what, value)
}

// Schema is a table and its companions in one database.
type Schema struct {
	Package string // begins the errors
	Dialect dialect.Dialect
	Read    ReadRow
	Exec    func(ctx context.Context, statement string, args ...any) (int64, error)
	// Statements contains a CREATE TABLE IF NOT EXISTS for each of the Tables.
	Tables, Statements []string

	forLock bool      // all clients of a lock must share its tables
	accept  lock.Risk // with lock.RiskSeveralServers, other schemas may have them too
	in      string    // the schema of PostgreSQL that has the tables, if it is known
	columns []string  // the names of the columns that With has added
}

// columnName matches the name at the start of a column's definition. Constraints begin in upper case.
var columnName = regexp.MustCompile(`(?:^|, )([a-z_]+) `)

// With returns s with one more table. In columns, {name} stands for nameType.
func (s Schema) With(table, columns string) Schema {
	statement := "CREATE TABLE IF NOT EXISTS " + table + " (" + strings.ReplaceAll(columns, "{name}", nameType(s.Dialect)) + ")"
	if s.Dialect.Kind() == dialect.KindMySQL {
		statement += " ENGINE = InnoDB"
	}
	s.Tables, s.Statements = append(s.Tables, table), append(s.Statements, statement)
	for _, match := range columnName.FindAllStringSubmatch(columns, -1) {
		s.columns = append(s.columns, match[1])
	}
	return s
}

// Create creates the tables that the server does not have, and applies [RequireInnoDB]. On PostgreSQL
// it returns lock.ErrUnsafeServer if other clients may use a table of the same name in another schema.
func (s Schema) Create(ctx context.Context) (err error) {
	if s.Dialect.Kind() == dialect.KindPostgres && (s.forLock || s.followsPath()) {
		s.in, err = s.createFirst(ctx)
	}
	for i := 0; i < len(s.Tables) && err == nil; i++ {
		var exists bool
		exists, err = s.exists(ctx, Qualify(s.in, s.Tables[i]))
		if err == nil && !exists {
			err = s.create(ctx, s.statement(i))
		}
	}
	err = explainSyntax(s.Tables[0], err)
	if err == nil {
		err = RequireInnoDB(ctx, s.Dialect, s.Read, s.Tables...)
	}
	return lifecycle.Wrapf(err, "%s: create schema", s.Package)
}

// statement returns the CREATE TABLE for one of the tables. A lock's statements name the schema of
// PostgreSQL, once it is known; those on data follow the search_path.
func (s Schema) statement(i int) string {
	if !s.forLock {
		return s.Statements[i]
	}
	return strings.Replace(s.Statements[i], "EXISTS "+s.Tables[i], "EXISTS "+Qualify(s.in, s.Tables[i]), 1)
}

// exists asks first because IF NOT EXISTS needs the CREATE privilege even if the table
// exists, and overlooks the tables of SQLite's attached databases.
func (s Schema) exists(ctx context.Context, table string) (exists bool, err error) {
	if s.Dialect.Kind() == dialect.KindPostgres { // a failed statement would abort the caller's transaction
		err = s.Read(ctx, "SELECT to_regclass("+literal(table)+") IS NOT NULL", nil, &exists)
		return exists, err
	}
	_, err = s.Exec(ctx, "SELECT 1 FROM "+table+" LIMIT 0")
	if NoTable(err) || s.Dialect.Class(err) == dialect.Rejected { // a user may be allowed to create, but not to read
		return false, nil
	}
	return true, err
}

// create retries once: two sessions that create the same table collide in PostgreSQL's
// catalogue despite IF NOT EXISTS, and afterwards the table exists.
func (s Schema) create(ctx context.Context, statement string) error {
	_, err := s.Exec(ctx, statement)
	if err != nil && !levelIsFixed.match(err) {
		_, err = s.Exec(ctx, statement)
	}
	return err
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
