package sqlengine

import (
	"fmt"
	"regexp"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlscan"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// plainName matches the names that need no quoting, unless they are reserved words.
var plainName = regexp.MustCompile(`^([A-Za-z_][A-Za-z0-9_]{0,40}\.)?[A-Za-z_][A-Za-z0-9_]{0,40}$`)

// quotedSchema matches a schema in PostgreSQL's quotes, without the markers of dialect.Rewrite.
var quotedSchema = regexp.MustCompile(`^("[^"?{\x00]+")+\.`)

// Channel returns the name under which a table's releases are announced. It omits a quoted
// schema, so that clients share a channel whether or not their URL has schema=.
func Channel(table string) string { return quotedSchema.ReplaceAllString(table, "") }

// TableName returns name, or fallback if name is empty. Only the schema may be quoted, and
// only on PostgreSQL. Any other name that needs quoting is lock.ErrInvalid, in an error that
// begins with pkg.
func TableName(pkg string, d dialect.Dialect, name, fallback string) (string, error) {
	plain := name
	if d.Kind() == dialect.KindPostgres {
		plain = quotedSchema.ReplaceAllString(name, "schema.")
	}
	switch {
	case name == "":
		return fallback, nil
	case !plainName.MatchString(plain):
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

func quote(schema string) string { return `"` + strings.ReplaceAll(schema, `"`, `""`) + `"` }

// needlessQuotes matches a quoted schema that reads the same without its quotes.
var needlessQuotes = regexp.MustCompile(`^"([a-z_][a-z0-9_]*)"(\.|$)`)

// dropQuotes shortens a quoted schema, with or without a table, for messages.
func dropQuotes(name string) string { return needlessQuotes.ReplaceAllString(name, "$1$2") }

// ShowSchema returns the name of a schema as table= takes it.
func ShowSchema(schema string) string { return dropQuotes(quote(schema)) }

// Rewrite is d.Rewrite for a caller's statement. Without args a ? is no placeholder, and stays.
func Rewrite(d dialect.Dialect, statement string, names map[string]string, args []any) string {
	return sqlscan.Rewrite(string(d.Kind()), d.Now(), statement, names, len(args) > 0)
}
