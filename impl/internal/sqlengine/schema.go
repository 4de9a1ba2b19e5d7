package sqlengine

import (
	"context"
	"fmt"
	"regexp"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// plainName matches the names that need no quoting, unless they are reserved words.
var plainName = regexp.MustCompile(`^([A-Za-z_][A-Za-z0-9_]{0,40}\.)?[A-Za-z_][A-Za-z0-9_]{0,40}$`)

// TableName returns name, or fallback if name is empty. A name that would need quoting
// is lock.ErrInvalid, in an error that begins with pkg.
func TableName(pkg, name, fallback string) (string, error) {
	switch {
	case name == "":
		return fallback, nil
	case !plainName.MatchString(name):
		return "", fmt.Errorf("%s: %w: table name %q: use up to 41 letters, digits and underscores, "+
			"after a schema and a dot if need be", pkg, lock.ErrInvalid, name)
	}
	return name, nil
}

// explainSyntax names the cause of a syntax error in a statement whose only variable
// part is the name of a table. Each database and version reserves other words.
func explainSyntax(table string, err error) error {
	if err == nil || !syntaxError.match(err) && !strings.Contains(err.Error(), `": syntax error`) { // SQLite has no code for it
		return err
	}
	return fmt.Errorf("%w: the table name %q seems to be a reserved word of this database, so choose another: %w",
		lock.ErrInvalid, table, err)
}

// NameType returns a column type that compares byte by byte. On MySQL a text column would
// treat "a" and "A" as equal.
func NameType(d dialect.Dialect) string {
	if d.Kind() == dialect.KindMySQL {
		return "VARBINARY(255)"
	}
	return "TEXT"
}

// CheckLength returns lock.ErrInvalid for a value that does not fit a column of [NameType].
// Without a strict sql_mode, MySQL would truncate it and report success.
func CheckLength(d dialect.Dialect, what, value string) error {
	if d.Kind() != dialect.KindMySQL || len(value) <= MaxKey {
		return nil
	}
	return CheckName(what, value)
}

// TableOptions returns the text that follows the closing bracket of a CREATE TABLE.
func TableOptions(d dialect.Dialect) string {
	if d.Kind() == dialect.KindMySQL {
		return " ENGINE = InnoDB"
	}
	return ""
}

// Create runs the CREATE TABLE IF NOT EXISTS statements for a table and its companions.
// It retries each once: two sessions that create the same table collide in PostgreSQL's
// catalogue despite IF NOT EXISTS, and afterwards the table exists.
func Create(ctx context.Context, exec func(context.Context, string) error, table string, statements ...string) error {
	for _, statement := range statements {
		err := exec(ctx, statement)
		if err != nil {
			err = exec(ctx, statement)
		}
		if err != nil {
			return fmt.Errorf("create schema: %w", explainSyntax(table, err))
		}
	}
	return nil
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
