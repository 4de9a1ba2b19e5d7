package sqlengine

import (
	"context"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
)

// A namespace is a schema of PostgreSQL, as one session sees it.
type namespace struct {
	Name      string
	Searched  bool // the table's name leads to it, by itself or through the search_path
	HasTable  bool // it contains something of the table's name
	Namesakes int  // how many of its tables [Schema.fromNamesakes] finds
}

// listNamespaces lists the searched schemas in their order, and then the others with a namesake. It
// waits for no table, and needs no right on the schemas.
const listNamespaces = `SELECT COALESCE(json_agg(schemas ORDER BY place, name)::text, '[]') FROM (
SELECT nspname AS name, array_position(%[1]s, nspname) AS place, nspname = ANY (%[1]s) AS searched,
oid IN (SELECT relnamespace FROM pg_class WHERE relname = %[2]s) AS hastable,
(SELECT count(*) %[3]s AND relnamespace = pg_namespace.oid) AS namesakes
FROM pg_namespace) AS schemas WHERE searched OR namesakes > 0`

func (s Schema) namespaces(ctx context.Context) (all []namespace, err error) {
	path := "current_schemas(false)"
	if !s.followsPath() {
		path = "ARRAY[" + firstName(s.name()) + "]"
	}
	var list []byte
	query := fmt.Sprintf(listNamespaces, path, relname(s.Tables[0]), s.fromNamesakes())
	if err := s.Read(ctx, query, nil, &list); err != nil {
		return nil, err
	}
	err = json.Unmarshal(list, &all)
	return all, err
}

// fromNamesakes returns the clauses that find the table or its companion in any schema. They skip temporary
// tables, and the one that examples/plain/row leaves behind. Applications choose common names for their
// data, so there only a table with our columns counts.
func (s Schema) fromNamesakes() string {
	from := "FROM pg_class WHERE relname IN (" + strings.Join(slicex.Map(s.Tables, relname), ", ") + ") " +
		"AND relpersistence <> 't' AND relnamespace IS DISTINCT FROM to_regnamespace('lockstep_example')"
	if s.forLock {
		return from
	}
	return from + " AND ARRAY(SELECT attname::text FROM pg_attribute WHERE attrelid = pg_class.oid) @> " +
		"ARRAY[" + strings.Join(slicex.Map(s.columns, literal), ", ") + "]"
}

// SchemaOf returns the schema in which a session of PostgreSQL finds table, or "". It works
// for a user who may not read the catalogue.
func SchemaOf(ctx context.Context, read ReadRow, table string) (schema string, err error) {
	query := "SELECT COALESCE((parse_ident(schema))[1], '') " +
		"FROM pg_identify_object('pg_class'::regclass, to_regclass(" + literal(table) + "), 0)"
	if err := read(ctx, query, nil, &schema); err != nil {
		return "", fmt.Errorf("look up the schema of table %s: %w; name it, as in table=SCHEMA.%[1]s", table, err)
	}
	return schema, nil
}

// OneSchema matches a search_path with a single entry, other than $user.
var OneSchema = regexp.MustCompile(`^([^",$]+|("[^"$]*")+)$`)

// namesSchema reports whether the caller has chosen the table's schema: in its name, or as the only entry
// of the login's search_path. A role's path does not count, since two roles can disagree.
func (s Schema) namesSchema(ctx context.Context) (bool, error) {
	if !s.followsPath() {
		return true, nil
	}
	const query = "SELECT COALESCE(max(setting), '') FROM pg_settings WHERE name = 'search_path' AND source = 'client'"
	var path string
	if err := s.Read(ctx, query, nil, &path); err != nil && !noCatalogue.match(err) {
		return false, err
	}
	return OneSchema.MatchString(path), nil
}

// createAlone returns SQL that creates the tables unless a schema has a namesake. An advisory lock on the name
// makes the test and the creation one step. A higher level than READ COMMITTED would take its snapshot before
// that lock, and miss the table of the lock's previous holder. Statements sent together are one transaction.
func (s Schema) createAlone() string {
	const key = "x'6c6f636b73746570'::bigint" // "lockstep" in ASCII, which release 12 locks for every name
	block := "BEGIN PERFORM pg_advisory_xact_lock_shared(" + key + "); " +
		"PERFORM pg_advisory_xact_lock(" + key + " + hashtext(" + relname(s.Tables[0]) + ")); " +
		"IF NOT EXISTS (SELECT " + s.fromNamesakes() + ") THEN "
	for i := range s.Tables {
		block += s.statement(i) + "; "
	}
	return "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; DO " + literal(block+"END IF; END")
}

// literal quotes text for PostgreSQL, whatever standard_conforming_strings says.
func literal(text string) string {
	return "E'" + strings.NewReplacer(`\`, `\\`, `'`, `''`).Replace(text) + "'"
}

// firstName returns SQL for the first part of a name, as the catalogue spells it.
func firstName(name string) string { return "(parse_ident(" + literal(name) + "))[1]::name" }

func relname(table string) string { return firstName(unqualified(table)) }
