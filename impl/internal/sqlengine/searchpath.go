package sqlengine

import (
	"context"
	"database/sql"
	"fmt"
	"regexp"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
)

// PostgreSQL looks for a table in all schemas of search_path, but CREATE TABLE IF NOT EXISTS
// looks only in the first. It also skips the schemas that a user may not use, and "$user"
// differs between users. These statements read the catalogue, which needs no privilege and
// waits for no table. See "The Schema Search Path" in the manual.
const (
	// withSchemas describes every schema. A personal one is "$user" for some user.
	withSchemas = `WITH path AS (
SELECT CASE WHEN m[1] LIKE '"%' THEN replace(substr(m[1], 2, length(m[1]) - 2), '""', '"') ELSE lower(m[1]) END AS entry
FROM regexp_matches(current_setting('search_path'), '(("[^"]*")+|[^,[:space:]]+)', 'g') AS m
), schemas AS (
SELECT quote_ident(nspname) AS name, has_schema_privilege(oid, 'USAGE') AS usable,
nspname IN (SELECT CASE entry WHEN '$user' THEN current_user ELSE entry::name END FROM path) AS searched,
nspname IN (SELECT rolname FROM pg_roles WHERE '$user' IN (SELECT entry FROM path)) AS personal,
oid IN (SELECT relnamespace FROM pg_class WHERE relname IN ({names})) AS has_table
FROM pg_namespace) `

	findPlace = withSchemas + `SELECT count(*) FILTER (WHERE has_table AND searched),
count(*) FILTER (WHERE has_table AND searched AND usable), count(*) FILTER (WHERE personal),
COALESCE(string_agg(name, ', ' ORDER BY name) FILTER (WHERE has_table AND searched), ''),
COALESCE(string_agg(name, ', ' ORDER BY name) FILTER (WHERE has_table AND personal AND NOT searched), '')
FROM schemas`

	// createOnce keeps users who start together from creating a table each. The key is "lockstep" in ASCII.
	createOnce = `DO $lockstep$ BEGIN PERFORM pg_advisory_xact_lock(x'6c6f636b73746570'::bigint);
IF NOT EXISTS (` + withSchemas + `SELECT FROM schemas WHERE has_table AND (searched OR personal)) THEN {create}; END IF;
END $lockstep$`
)

// Migration ends the errors about two tables of one name.
const Migration = `follow the migration "Merging two lock tables" in lockstep's docs/production.md, or name the ` +
	"schema if both tables are meant"

// withoutSchema matches a table name, quoted or not, that depends on search_path.
var withoutSchema = regexp.MustCompile(`^([^".]+|("[^"]*")+)$`)

// A place says which schemas contain a table or its companion.
type place struct {
	table                   string
	found, usable, personal int    // numbers of schemas
	schemas, ofOthers       string // quoted names: on the search path, and on those of other users
}

// locate returns the zero place unless the tables depend on PostgreSQL's search_path.
func locate(ctx context.Context, d dialect.Dialect, read ReadRow, tables []string) (p place, err error) {
	if d.Kind() != dialect.KindPostgres || len(tables) == 0 || !withoutSchema.MatchString(tables[0]) {
		return p, nil
	}
	p.table = tables[0]
	err = read(ctx, withNames(findPlace, tables), nil, &p.found, &p.usable, &p.personal, &p.schemas, &p.ofOthers)
	return p, err
}

// withNames fills in the names of tables as the catalogue has them.
func withNames(statement string, tables []string) string {
	names := slicex.Map(tables, func(table string) string {
		return "(parse_ident('" + strings.ReplaceAll(table, "'", "''") + "'))[1]::name"
	})
	return strings.Replace(statement, "{names}", strings.Join(names, ", "), 1)
}

// refusal returns an error if clients with this search path can end up in different tables.
func (p place) refusal() error {
	switch {
	case p.found > 1:
		return fmt.Errorf("table %s or its companion is in several schemas of the search_path (%s), "+
			"so clients may not exclude each other: %s, as in SCHEMA.%[1]s", p.table, p.schemas, Migration)
	case p.found > p.usable:
		return fmt.Errorf("table %s is in schema %s, but permission is denied: run GRANT USAGE ON SCHEMA %[2]s",
			p.table, p.schemas)
	}
	return nil
}

// warning returns an error if the same name leads other users to another table.
func (p place) warning() error {
	if p.ofOthers == "" {
		return nil
	}
	return fmt.Errorf("another user has a table %s in its own schema (%s), and does not share yours: "+
		"name the schema that you mean, as in SCHEMA.%[1]s", p.table, p.ofOthers)
}

// SchemaWarning returns the warning that [Server.Check] gives for a PostgreSQL table without a schema.
func SchemaWarning(ctx context.Context, db *sql.DB, table string) error {
	p, _ := locate(ctx, dialect.Postgres(), Pool{db}.One, []string{table}) // no answer, no warning
	return p.warning()
}

// home returns the quoted schema in which the missing tables belong, or "" for the server's
// choice. Where that choice depends on the user, home makes it by creating the first table.
func (s Schema) home(ctx context.Context) (string, error) {
	p, err := locate(ctx, s.Dialect, s.Read, s.Tables)
	if err == nil && p.found == 0 && p.personal > 0 {
		err = s.create(ctx, strings.Replace(withNames(createOnce, s.Tables), "{create}", s.Statements[0], 1))
		if err == nil {
			p, err = locate(ctx, s.Dialect, s.Read, s.Tables)
		}
		if err == nil && p.warning() != nil {
			err = fmt.Errorf("%w: %w", lock.ErrUnsafeServer, p.warning())
		}
	}
	if err == nil && p.refusal() != nil {
		err = fmt.Errorf("%w: %w", lock.ErrUnsafeServer, p.refusal())
	}
	return p.schemas, err
}
