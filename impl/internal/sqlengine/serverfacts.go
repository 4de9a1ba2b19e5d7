package sqlengine

import (
	"cmp"
	"context"
	"database/sql"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// MySQLReadOnly is an SQL expression that is true on a MySQL or MariaDB that is a
// standby or has been demoted. Depending on its version, MariaDB gives a setting as a word.
const MySQLReadOnly = "(CONCAT(@@read_only, @@innodb_read_only) NOT IN ('00', '0OFF', 'OFF0', 'OFFOFF'))"

// A fact is a setting or a role of a server, or a property of one of its tables.
type fact struct{ name, value, table string }

// facts is everything that a check has found.
type facts []fact

// value returns the first fact of that name, or "".
func (all facts) value(name string) string {
	return slicex.Find(all, func(f fact) bool { return f.name == name }).value
}

// The facts that are not server variables.
const (
	factReplication = "replication"
	factEngine      = "the engine"
	factPrimaryKey  = "the unique key on name"
	factKeyType     = "the type of column name"
	factPersistence = "the storage"
	factSynchronous = "PRAGMA synchronous"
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
	postgresSettings = "SELECT name, setting FROM pg_settings WHERE name IN ('" + transactionTimeout + "', " +
		"'synchronous_standby_names', %s) AND (name <> '" + PostgresReadOnly + "' OR " + serverWide + ")"
	postgresRole = "SELECT 'pg_is_in_recovery()', pg_is_in_recovery()::text"
	// The rows may be stored in the table's partitions, or in the tables below a view.
	postgresTable = "WITH RECURSIVE below(whole, part) AS (SELECT inhparent, inhrelid FROM pg_inherits UNION ALL " +
		"SELECT ev_class, refobjid FROM pg_rewrite JOIN pg_depend ON objid = pg_rewrite.oid " +
		"WHERE classid = 'pg_rewrite'::regclass AND refclassid = 'pg_class'::regclass AND ev_type = '1'), " +
		"parts(id) AS (SELECT to_regclass($1::text)::oid UNION SELECT part FROM below JOIN parts ON whole = id) " +
		"SELECT '" + factPersistence + "', CASE relpersistence WHEN 'u' THEN 'unlogged' ELSE 'temporary' END " +
		"FROM pg_class JOIN parts ON oid = id WHERE relpersistence <> 'p'"
	postgresSubscribed = "SELECT '" + factReplication + "', 'running' FROM pg_subscription_rel " +
		"JOIN pg_subscription ON pg_subscription.oid = srsubid WHERE srrelid = to_regclass($1::text) AND subenabled"

	// A database without a file has no commits to keep.
	sqliteSynchronous = "SELECT '" + factSynchronous + "', CASE WHEN synchronous = 0 THEN 'OFF' " +
		"WHEN synchronous = 1 AND journal_mode = 'wal' THEN 'NORMAL in WAL mode' ELSE 'durable' END " +
		"FROM pragma_synchronous, pragma_journal_mode, pragma_database_list WHERE name = 'main' AND file <> ''"

	mysqlSettings = "SHOW VARIABLES WHERE Variable_name IN ('version', 'log_bin', 'binlog_storage_engine', %s)"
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

// collector gathers facts over one connection. It skips the queries that the server
// refuses, and stops at the first one that gets no answer.
type collector struct {
	conn    *sql.Conn
	dialect dialect.Dialect
	limit   RequestLimit
	facts   facts
	err     error
}

// facts returns those inputs of the rules that the user's privileges allow to read. It leaves
// the connection as it was, unless that leads to a read-only server.
func (s Server) facts(ctx context.Context, limit RequestLimit) (facts, error) {
	connecting, cancel := limit(ctx)
	defer cancel()
	conn, err := Conn(connecting, s.DB)
	if err != nil {
		return nil, err
	}
	defer conn.Close()
	var tables []string
	if s.Table != nil {
		tables = s.Table.names
	}
	c := &collector{conn: conn, dialect: s.Dialect, limit: limit}
	switch s.Dialect.Kind() {
	case dialect.KindPostgres:
		c.postgres(ctx, tables)
	case dialect.KindMySQL:
		c.mysql(ctx, tables)
	default:
		c.collect(ctx, "", sqliteSynchronous)
	}
	if ReadOnly(s.evaluate(c.facts).Refusal) { // the pool's next connection may lead to the primary
		Discard(conn)
	}
	return c.facts, c.err
}

func (c *collector) postgres(ctx context.Context, tables []string) {
	c.collect(ctx, "", postgresRole)
	c.collect(ctx, "", withVariables(postgresSettings))
	for _, table := range tables {
		c.collect(ctx, table, postgresTable, table)
		c.collect(ctx, table, postgresSubscribed, table)
	}
}

func (c *collector) mysql(ctx context.Context, tables []string) {
	c.collect(ctx, "", withVariables(mysqlSettings))
	if c.replicates(ctx) {
		c.facts = append(c.facts, fact{name: factReplication, value: "running"})
	}
	// Without autocommit, MySQL's information_schema begins a transaction. The SET fails in one that is the user's.
	if c.facts.value("autocommit") == "OFF" {
		if _, ours := c.query(ctx, "SET TRANSACTION READ ONLY"); ours {
			defer c.rollBack(ctx)
		}
	}
	for i, table := range tables {
		args := tableArgs(table)
		c.collect(ctx, table, mysqlEngine, args...)
		if i > 0 || c.facts.value(factEngine) == "" { // a view or a missing table has no engine
			continue
		}
		c.collect(ctx, table, mysqlKeyType, args...)
		if keys, answered := c.query(ctx, mysqlUniqueName, args...); answered && len(keys) == 0 {
			c.facts = append(c.facts, fact{factPrimaryKey, "missing", table})
		}
	}
}

func (c *collector) rollBack(ctx context.Context) {
	if _, answered := c.query(ctx, "ROLLBACK AND NO CHAIN NO RELEASE"); !answered {
		Discard(c.conn)
	}
}

// replicates reports whether a MySQL or MariaDB is seen to apply another server's log.
func (c *collector) replicates(ctx context.Context) bool {
	if strings.Contains(c.facts.value("version"), "MariaDB") {
		rows, _ := c.query(ctx, "SHOW GLOBAL STATUS LIKE 'Slaves_running'")
		return len(rows) > 0 && rows[0][1] != "0"
	}
	const sqlRunning = 11 // the column Replica_SQL_Running
	if channels, answered := c.query(ctx, "SHOW REPLICA STATUS"); answered {
		return slices.ContainsFunc(channels, func(row []string) bool { return len(row) > sqlRunning && row[sqlRunning] == "Yes" })
	}
	rows, _ := c.query(ctx, sourcePosition)
	return len(rows) > 0
}

// withVariables fills in the names that the rules mention. Servers ignore unknown ones.
func withVariables(statement string) string {
	var names []string
	for _, r := range rules {
		if !strings.ContainsAny(r.fact, " (") {
			names = append(names, "'"+r.fact+"'")
		}
	}
	return strings.Replace(statement, "%s", strings.Join(names, ", "), 1)
}

func tableArgs(table string) []any {
	if schema, name, ok := strings.Cut(table, "."); ok {
		return []any{schema, name}
	}
	return []any{nil, table}
}

func (c *collector) collect(ctx context.Context, table, statement string, args ...any) {
	rows, _ := c.query(ctx, statement, args...)
	for _, row := range rows {
		c.facts = append(c.facts, fact{row[0], row[1], table})
	}
}

func (c *collector) query(ctx context.Context, statement string, args ...any) (rows [][]string, answered bool) {
	if c.err != nil {
		return nil, false
	}
	ctx, cancel := c.limit(ctx)
	defer cancel()
	rows, err := readText(ctx, c.conn, statement, args)
	if err != nil && !permanent(c.dialect, err) {
		c.err = err
	}
	return rows, err == nil
}

// readText returns all rows of a query as text. NULL is empty.
func readText(ctx context.Context, conn *sql.Conn, statement string, args []any) (all [][]string, err error) {
	rows, err := conn.QueryContext(ctx, statement, args...)
	if err != nil {
		return nil, err
	}
	defer rows.Close()
	columns, err := rows.Columns()
	for err == nil && rows.Next() {
		values := make([]sql.NullString, len(columns))
		dest := make([]any, len(columns))
		for i := range values {
			dest[i] = &values[i]
		}
		err = rows.Scan(dest...)
		row := make([]string, len(columns))
		for i, value := range values {
			row[i] = value.String
		}
		all = append(all, row)
	}
	return all, cmp.Or(err, rows.Err())
}
