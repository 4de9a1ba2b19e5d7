package realdb

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"regexp"
	"strconv"
	"strings"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// mySQL needs version 8.0, for performance_schema.data_lock_waits.
var mySQL = dialect{
	store: "mysql", product: "MySQL", dialer: mysqlDialer,

	introduce: "SELECT current_user(), version(), @@performance_schema, GET_LOCK('%s', 0)",
	grantee: func(user string) string {
		i := strings.LastIndex(user, "@")
		return simsql.Value(user[:i]) + "@" + simsql.Value(user[i+1:])
	},
	grantCreate: "GRANT ALL ON `lockstep\\_scratch\\_%%`.* TO %s",
	grantWaits:  "GRANT SELECT ON performance_schema.* TO %s",
	leftovers: `SELECT schema_name FROM information_schema.schemata WHERE schema_name REGEXP '^` + scratchPrefix + `[a-z0-9]{10}_[0-9]+$'
		AND IS_FREE_LOCK(SUBSTRING_INDEX(schema_name, '_', 3)) ORDER BY 1`,
	create: "CREATE DATABASE %s CHARACTER SET utf8mb4",
	drop:   "DROP DATABASE IF EXISTS %s",
	kills:  "SELECT CONCAT('KILL ', id) FROM information_schema.processlist WHERE db = '%s'",
	settings: `SHOW VARIABLES WHERE variable_name REGEXP 'collation|time_zone|^(sql_mode|default_storage_engine|optimizer_switch|` +
		`explicit_defaults_for_timestamp|lower_case_table_names|foreign_key_checks|auto_increment_.*|(tx|transaction)_isolation|` +
		`innodb_(snapshot_isolation|autoinc_lock_mode|rollback_on_timeout|deadlock_detect))$'`,
	levelSetting:    "transaction_isolation",
	recorders:       1, // named locks belong to the whole server, and a routine can take one unnoticed
	untransactional: "SELECT 1 FROM information_schema.tables WHERE table_schema = database() AND engine <> 'InnoDB'",

	identify: "SELECT connection_id(), database()",
	wipe:     []string{"DROP DATABASE @", "CREATE DATABASE @ CHARACTER SET utf8mb4", "USE @", unpinClock},
	columns: "SELECT table_name, CONCAT('`', REPLACE(table_name, '`', '``'), '`'), CONCAT('`', REPLACE(column_name, '`', '``'), '`'), " +
		"column_key = 'PRI' FROM information_schema.columns WHERE table_schema = database() ORDER BY table_name, ordinal_position",

	begin: "SET SESSION TRANSACTION ISOLATION LEVEL %s",
	level: "repeatable read",
	// DO in place of SELECT would keep FOUND_ROWS().
	reset:  []string{"ROLLBACK", unpinClock + ", autocommit = 1", "SELECT RELEASE_ALL_LOCKS(), LAST_INSERT_ID(0)"},
	cancel: "KILL QUERY %d",
	// A transaction's thread comes from its table lock, because a row's lock can be listed under another thread that has touched it.
	waits: func(ctx context.Context, l *link, ids []int64) (map[int64]block, error) {
		return blocks(l.run(ctx, `WITH owners AS (
			SELECT DISTINCT engine_transaction_id id, thread_id FROM performance_schema.data_locks WHERE lock_type = 'TABLE')
			SELECT r.processlist_id, b.processlist_id, kind, request FROM (
			SELECT r.thread_id r, b.thread_id b, 'row' kind, requesting_engine_lock_id request FROM performance_schema.data_lock_waits
			JOIN owners r ON r.id = requesting_engine_transaction_id JOIN owners b ON b.id = blocking_engine_transaction_id
			UNION SELECT p.owner_thread_id, g.owner_thread_id, IF(object_type = 'USER LEVEL LOCK', 'advisory', 'table'), ''
			FROM performance_schema.metadata_locks p JOIN performance_schema.metadata_locks g USING (object_type, object_name)
			WHERE p.lock_status = 'PENDING' AND g.lock_status = 'GRANTED' AND p.object_schema <=> g.object_schema
			AND p.owner_thread_id <> g.owner_thread_id) w
			JOIN performance_schema.threads r ON r.thread_id = w.r JOIN performance_schema.threads b ON b.thread_id = w.b
			WHERE r.processlist_id IN (`+list(ids)+`)`))
	},
}

// mariaDB names no blockers. Its tables of lock waits are up to 100 ms old, but the engine's status is current.
var mariaDB = func() dialect {
	d := mySQL
	d.product, d.grantWaits, d.waits = "MariaDB", "GRANT PROCESS ON *.* TO %s", mariaDBWaits
	d.levelSetting = "tx_isolation" // the other name needs version 11.1
	return d
}()

var rowWaiter = regexp.MustCompile(`(?m)^LOCK WAIT .*\nMariaDB thread id (\d+),`)

func mariaDBWaits(ctx context.Context, l *link, ids []int64) (map[int64]block, error) {
	status, err := l.run(ctx, "SHOW ENGINE INNODB STATUS")
	if err != nil {
		return nil, err
	}
	found, err := blocks(l.run(ctx, `SELECT id, NULL, IF(state = 'User lock', 'advisory', 'table') FROM information_schema.processlist
		WHERE (state = 'User lock' OR state LIKE 'Waiting for table%') AND id IN (`+list(ids)+`)`))
	_, current, _ := strings.Cut(fmt.Sprint(status[0][2]), "\nTRANSACTIONS\n") // the latest deadlock comes before
	for _, m := range rowWaiter.FindAllStringSubmatch(current, -1) {
		id, _ := strconv.ParseInt(m[1], 10, 64) // the pattern admits only digits
		found[id] = block{kind: "row"}
	}
	return found, err
}

// noCountThreads continues a SET. It keeps MySQL from starting threads for each count(*) of a whole table, which takes far
// longer than counting a few rows. MariaDB skips this comment, and so do the versions without that setting.
const noCountThreads = " /*!80014 , innodb_parallel_read_threads = 1 */"

func mysqlDialer(a lock.Address, _ string) (dialer, error) {
	base := mysql.NewConfig()
	base.Net, base.User, base.Logger = "tcp", a.User.Username(), &mysql.NopLogger{}
	base.Passwd, _ = a.User.Password()
	base.TLSConfig = a.Params.String("tls", "preferred")
	base.Params = map[string]string{"autocommit": "1", "completion_type": "0", "innodb_lock_wait_timeout": "50" + noCountThreads}
	var errHost error
	base.Addr, errHost = a.HostPort("3306")
	if _, err := mysql.NewConnector(base); err != nil && errHost == nil {
		return nil, errors.New("tls must be true, false, preferred or skip-verify")
	}
	if errHost != nil {
		return nil, aboutURL(a.Redact(errHost))
	}
	if err := a.Params.Err(); err != nil {
		return nil, fmt.Errorf("remove all parameters but tls from the URL: %w", aboutURL(a.Redact(err)))
	}
	return func(ctx context.Context, database string, matched bool) (conn, error) {
		cfg := base.Clone()
		cfg.DBName, cfg.ClientFoundRows = database, matched
		connector, _ := mysql.NewConnector(cfg) // it has accepted base
		c := mysqlConn{pool: sql.OpenDB(connector)}
		var err error
		if c.conn, err = c.pool.Conn(ctx); err != nil {
			return nil, errors.Join(err, c.pool.Close())
		}
		return c, nil
	}, nil
}

type mysqlConn struct {
	pool *sql.DB
	conn *sql.Conn
}

func (c mysqlConn) close() { _, _ = c.conn.Close(), c.pool.Close() } // the socket is closed in any case

var changesRows = sqltext.NewPattern(`^(INSERT|UPDATE|DELETE|REPLACE)\b|^WITH .* \) (UPDATE|DELETE)\b`)

// do holds a commit back by turning autocommit off. Turning it on again commits.
func (c mysqlConn) do(ctx context.Context, st simsql.Statement, p part) simsql.Answer {
	setAutocommit := func(value string) simsql.Answer {
		return c.send(ctx, simsql.Statement{Text: "SET autocommit = " + value})
	}
	switch p {
	case whole:
		return c.send(ctx, st)
	case onlyCommit:
		return setAutocommit("1")
	}
	if a := setAutocommit("0"); a.Err != nil {
		return a
	}
	a := c.send(ctx, st)
	if a.Err != nil {
		a.Err = cmp.Or(setAutocommit("1").Err, a.Err)
	}
	return a
}

// send sends texts as parameters, and other arguments as literals. As a parameter, a decimal would travel as a text,
// and an integer would give a sum with a decimal 30 digits after the point.
func (c mysqlConn) send(ctx context.Context, st simsql.Statement) simsql.Answer {
	var args []any
	text := sqltext.Replace(st.Text, true, func(n int) string {
		if _, isText := st.Args[n].(string); !isText {
			return simsql.Value(st.Args[n])
		}
		args = append(args, st.Args[n])
		return "?"
	})
	outline := sqltext.Outline(st.Text)
	if changesRows.MatchString(outline) && !strings.Contains(outline, " RETURNING ") {
		result, err := c.conn.ExecContext(ctx, text, args...)
		if err != nil {
			return simsql.Answer{Err: err}
		}
		n, err := result.RowsAffected()
		return simsql.Answer{Affected: n, Err: err}
	}
	rows, err := c.conn.QueryContext(ctx, text, args...)
	if err != nil {
		return simsql.Answer{Err: err}
	}
	a := readRows(rows)
	if err := cmp.Or(a.Err, rows.Err(), rows.Close()); err != nil {
		return simsql.Answer{Err: err}
	}
	return a
}

func readRows(rows *sql.Rows) simsql.Answer {
	types, _ := rows.ColumnTypes() // the rows are open
	a := simsql.Answer{Query: len(types) > 0, Affected: simsql.NoCount, Columns: slicex.Map(types, (*sql.ColumnType).Name)}
	texts, into := make([]sql.NullString, len(types)), make([]any, len(types))
	for i := range texts {
		into[i] = &texts[i]
	}
	for a.Err == nil && len(a.Rows) <= sqltext.MaxRows && rows.Next() {
		a.Err = rows.Scan(into...)
		row := make([]driver.Value, len(types))
		for i, text := range texts {
			row[i] = mysqlValue(text, types[i].DatabaseTypeName())
		}
		a.Rows = append(a.Rows, row)
	}
	return a
}

var numericTypes = regexp.MustCompile(`INT$|DECIMAL|FLOAT|DOUBLE`)

func mysqlValue(text sql.NullString, typ string) driver.Value {
	switch {
	case !text.Valid:
		return nil
	case typ == "BIT" && len(text.String) == 1:
		return int64(text.String[0])
	case numericTypes.MatchString(typ):
		return simsql.Number(text.String)
	}
	return text.String
}
