package sqlengine

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// A namespace is a schema of PostgreSQL, as one session sees it.
type namespace struct {
	ID       int64
	Name     string
	HasTable bool // it contains the table or its companion
	Visible  bool // one of them is what its name means in this session
	Searched bool // it is on the search_path, even if it is not usable
	Usable   bool // the user has the right USAGE
	Personal bool // the search_path leads the user of this name to it
}

// listNamespaces lists the schemas that have the table, or that the search_path can lead to.
// It needs no privilege and waits for no table. It parses the path itself, because the server
// skips the schemas that a user may not use. See "The Schema Search Path" in the manual.
const listNamespaces = `WITH path AS (
SELECT CASE WHEN m[1] LIKE '"%' THEN replace(substr(m[1], 2, length(m[1]) - 2), '""', '"') ELSE lower(m[1]) END AS entry
FROM regexp_matches(current_setting('search_path'), '(("[^"]*")+|[^,[:space:]]+)', 'g') AS m
), schemas AS (
SELECT oid::bigint AS id, nspname AS name, has_schema_privilege(oid, 'USAGE') AS usable,
nspname IN (SELECT CASE entry WHEN '$user' THEN current_user ELSE entry::name END FROM path) AS searched,
to_regrole(quote_ident(nspname)) IS NOT NULL AND '$user' IN (SELECT entry FROM path) AS personal,
oid IN (SELECT relnamespace {tables}) AS hastable,
oid IN (SELECT relnamespace {tables} AND pg_table_is_visible(pg_class.oid)) AS visible
FROM pg_namespace)
SELECT COALESCE(json_agg(schemas ORDER BY name)::text, '[]') FROM schemas WHERE hastable OR searched OR personal`

func (s Schema) namespaces(ctx context.Context) (all []namespace, err error) {
	var list []byte
	if err := s.Read(ctx, strings.ReplaceAll(listNamespaces, "{tables}", s.fromTables()), nil, &list); err != nil {
		return nil, err
	}
	err = json.Unmarshal(list, &all)
	return all, err
}

// fromTables returns the clauses that find the tables in all schemas but the temporary ones.
func (s Schema) fromTables() string {
	var names []string
	for _, table := range s.Tables {
		names = append(names, "(parse_ident('"+strings.ReplaceAll(table, "'", "''")+"'))[1]::name")
	}
	return "FROM pg_class WHERE relpersistence <> 't' AND relname IN (" + strings.Join(names, ", ") + ")"
}

// createOnce runs a CREATE TABLE unless one of the listed schemas has the table. IF NOT EXISTS
// would look into one schema only. The key of the advisory lock is "lockstep" in ASCII.
const createOnce = `DO $lockstep$ BEGIN PERFORM pg_advisory_xact_lock(x'6c6f636b73746570'::bigint);
IF NOT EXISTS (SELECT %s AND relnamespace IN (%s)) THEN %s; END IF;
END $lockstep$`

// createFirst creates the first table in the session's default schema. Of several users
// whom one search_path leads to different schemas, only the first creates it.
func (s Schema) createFirst(ctx context.Context, all []namespace) error {
	var target string
	if err := s.Read(ctx, "SELECT COALESCE(current_schema()::text, '')", nil, &target); err != nil {
		return err
	}
	if strings.HasPrefix(target, "pg_temp_") {
		return fmt.Errorf("%w: the search_path begins with pg_temp, so each connection would get a temporary table %s: "+
			"put pg_temp last, or name the table, as in table=SCHEMA.%[2]s", lock.ErrUnsafeServer, s.Tables[0])
	}
	var reachable []string
	for _, n := range all {
		if n.Searched || n.Personal {
			reachable = append(reachable, fmt.Sprint(n.ID))
		}
	}
	if len(reachable) < 2 {
		return s.create(ctx, s.Statements[0])
	}
	statement := fmt.Sprintf(createOnce, s.fromTables(), strings.Join(reachable, ", "), s.Statements[0])
	inTransaction, err := s.inTransaction(ctx)
	if err != nil {
		return err
	}
	if !inTransaction {
		// A higher level takes its snapshot before the advisory lock, and misses the table that
		// the lock's previous holder has created. Statements sent together are one transaction.
		statement = "SET TRANSACTION ISOLATION LEVEL READ COMMITTED; " + statement
	}
	return s.create(ctx, statement)
}

// inTransaction reports whether the caller has begun a transaction, whose level cannot be changed.
func (s Schema) inTransaction(ctx context.Context) (bool, error) {
	var began [2]string
	for i := range began {
		if err := s.Read(ctx, "SELECT transaction_timestamp()::text", nil, &began[i]); err != nil {
			return false, err
		}
	}
	return began[0] == began[1], nil
}
