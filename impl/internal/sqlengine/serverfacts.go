package sqlengine

import (
	"cmp"
	"context"
	"database/sql"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// MySQLReadOnly is an SQL expression that is true on a MySQL or MariaDB that is a
// standby or has been demoted. Depending on its version, MariaDB gives a setting as a word.
const MySQLReadOnly = "(CONCAT(@@read_only, @@innodb_read_only) NOT IN ('00', '0OFF', 'OFF0', 'OFFOFF'))"

// A fact is a setting or a role of a server, or a property of one of its tables.
type fact struct{ name, value, table string }

// The facts that are not server variables.
const (
	factReplication = "replication"
	factEngine      = "the engine"
	factPrimaryKey  = "the unique key on name"
	factKeyType     = "the type of column name"
	factPersistence = "the storage"
)

// String returns the fact as a clause.
func (f fact) String() string {
	if f.table != "" {
		return f.name + " of table " + f.table + " is " + f.value
	}
	return f.name + " is " + f.value
}

// Queries for facts. Each returns rows of a name and a value. The arguments of those
// about a MySQL table are its schema, or NULL, and its name.
const (
	postgresSettings = "SELECT name, setting FROM pg_settings WHERE name IN (%s)"
	postgresRole     = "SELECT 'pg_is_in_recovery()', pg_is_in_recovery()::text"
	postgresTable    = "SELECT '" + factPersistence + "', CASE relpersistence WHEN 'u' THEN 'unlogged' ELSE 'temporary' END " +
		"FROM pg_class WHERE oid = to_regclass($1::text) AND relpersistence <> 'p'"

	mysqlSettings = "SHOW VARIABLES WHERE Variable_name IN ('version', %s)"
	ofTable       = " WHERE TABLE_SCHEMA = COALESCE(?, DATABASE()) AND TABLE_NAME = ?"
	mysqlEngine   = "SELECT '" + factEngine + "', ENGINE FROM information_schema.TABLES" + ofTable + " AND ENGINE IS NOT NULL"
	mysqlKeyType  = "SELECT '" + factKeyType + "', IF(CHARACTER_MAXIMUM_LENGTH >= 255 AND " +
		"(DATA_TYPE = 'varbinary' OR COLLATION_NAME REGEXP '(0900|nopad)_bin$'), 'exact', COLUMN_TYPE) " +
		"FROM information_schema.COLUMNS" + ofTable + " AND COLUMN_NAME = 'name'"
	mysqlUniqueName = "SELECT INDEX_NAME FROM information_schema.STATISTICS" + ofTable +
		" AND NON_UNIQUE = 0 GROUP BY INDEX_NAME HAVING COUNT(*) = 1 AND MAX(COLUMN_NAME) = 'name'"

	// sourcePosition needs no privilege. It is NULL unless the server applies a binary
	// log of that name, so it tries the server's own name and the customary ones.
	sourcePosition = "SELECT 1 FROM DUAL WHERE COALESCE(" +
		"SOURCE_POS_WAIT(CONCAT(SUBSTRING_INDEX(COALESCE(@@log_bin_basename, 'binlog'), '/', -1), '.000001'), 0, 0.01), " +
		"SOURCE_POS_WAIT('binlog.000001', 0, 0.01), SOURCE_POS_WAIT('mysql-bin.000001', 0, 0.01)) IS NOT NULL"
)

// survey collects facts over one connection. It skips the questions that the server
// refuses, and stops at the first one that gets no answer.
type survey struct {
	conn  *sql.Conn
	facts []fact
	err   error
}

// facts asks for everything that the rules need and the user may know.
func (s Server) facts(ctx context.Context) ([]fact, error) {
	conn, err := Conn(ctx, s.DB)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	v := &survey{conn: conn}
	if s.Dialect.Kind() == dialect.KindPostgres {
		v.postgres(ctx, s.Tables)
	} else {
		v.mysql(ctx, s.Tables)
	}
	// The next connection may lead to the primary, and this one may be in a transaction.
	if s.judge(v.facts).Refusal != nil || v.value("autocommit") == "OFF" {
		Discard(conn)
	}
	return v.facts, v.err
}

func (v *survey) postgres(ctx context.Context, tables []string) {
	v.collect(ctx, "", postgresRole)
	v.collect(ctx, "", withVariables(postgresSettings))
	for _, table := range tables {
		v.collect(ctx, table, postgresTable, table)
	}
}

func (v *survey) mysql(ctx context.Context, tables []string) {
	v.collect(ctx, "", withVariables(mysqlSettings))
	if v.replicates(ctx) {
		v.facts = append(v.facts, fact{name: factReplication, value: "running"})
	}
	for i, table := range tables {
		args := tableArgs(table)
		v.collect(ctx, table, mysqlEngine, args...)
		if i > 0 || v.value(factEngine) == "" { // a view or a missing table has no engine
			continue
		}
		v.collect(ctx, table, mysqlKeyType, args...)
		if keys, answered := v.ask(ctx, mysqlUniqueName, args...); answered && len(keys) == 0 {
			v.facts = append(v.facts, fact{factPrimaryKey, "missing", table})
		}
	}
}

// replicates reports whether a MySQL or MariaDB is seen to apply another server's log.
func (v *survey) replicates(ctx context.Context) bool {
	if strings.Contains(v.value("version"), "MariaDB") {
		rows, _ := v.ask(ctx, "SHOW GLOBAL STATUS LIKE 'Slaves_running'")
		return len(rows) > 0 && rows[0][1] != "0"
	}
	const sqlRunning = 11 // the column Replica_SQL_Running
	if channels, answered := v.ask(ctx, "SHOW REPLICA STATUS"); answered {
		return slices.ContainsFunc(channels, func(c []string) bool { return len(c) > sqlRunning && c[sqlRunning] == "Yes" })
	}
	rows, _ := v.ask(ctx, sourcePosition)
	return len(rows) > 0
}

// withVariables fills in the names that the rules mention. Servers ignore unknown ones.
func withVariables(query string) string {
	var names []string
	for _, r := range rules {
		if !strings.ContainsAny(r.fact, " (") {
			names = append(names, "'"+r.fact+"'")
		}
	}
	return strings.Replace(query, "%s", strings.Join(names, ", "), 1)
}

func tableArgs(table string) []any {
	if schema, name, ok := strings.Cut(table, "."); ok {
		return []any{schema, name}
	}
	return []any{nil, table}
}

// value returns the first fact of that name, or "".
func (v *survey) value(name string) string {
	if i := slices.IndexFunc(v.facts, func(f fact) bool { return f.name == name }); i >= 0 {
		return v.facts[i].value
	}
	return ""
}

func (v *survey) collect(ctx context.Context, table, query string, args ...any) {
	rows, _ := v.ask(ctx, query, args...)
	for _, row := range rows {
		v.facts = append(v.facts, fact{row[0], row[1], table})
	}
}

func (v *survey) ask(ctx context.Context, query string, args ...any) (rows [][]string, answered bool) {
	if v.err != nil {
		return nil, false
	}
	rows, err := readText(ctx, v.conn, query, args)
	if err != nil && !refusedForGood(err) {
		v.err = err
	}
	return rows, err == nil
}

// readText returns all rows of a query as text. NULL is empty.
func readText(ctx context.Context, conn *sql.Conn, query string, args []any) (all [][]string, err error) {
	rows, err := conn.QueryContext(ctx, query, args...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	columns, err := rows.Columns()
	for err == nil && rows.Next() {
		dest, row := make([]any, len(columns)), make([]string, len(columns))
		for i := range dest {
			dest[i] = new(sql.NullString)
		}
		err = rows.Scan(dest...)
		for i := range dest {
			row[i] = dest[i].(*sql.NullString).String
		}
		all = append(all, row)
	}
	return all, cmp.Or(err, rows.Err())
}
