package sqlengine

import (
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Outage reports whether a waiter should retry after err: a lost connection, a request
// that was interrupted or got no answer, or a server that is starting, stopping, full or
// read-only. Refusals count only once k has reached the server; before that the address
// is probably wrong. The caller checks its own context first.
func Outage(k *lifecycle.Keeper, d dialect.Dialect, err error) bool {
	switch {
	case interrupted.match(err), TimedOut(err):
		return true
	case unavailable.match(err), ReadOnly(err):
		return k.HasReached()
	case d.Class(err) != dialect.Unknown:
		return false
	}
	return k.Disconnected(err) ||
		errors.Is(err, driver.ErrBadConn) || errors.Is(err, sql.ErrConnDone) || errors.Is(err, mysql.ErrInvalidConn)
}

// TimedOut reports whether the server has ended a statement at its own time limit.
func TimedOut(err error) bool { return timedOut.match(err) }

// NoTable reports whether the server says that a table does not exist.
func NoTable(err error) bool {
	return noTable.match(err) || err != nil && strings.Contains(err.Error(), "no such table") // SQLite has no code for it
}

// codes is a set of errors: SQLSTATEs of PostgreSQL or their two-letter classes, and
// numbers of MySQL and MariaDB. The names are those of the servers' error references.
type codes struct {
	states  []string
	numbers []uint16
}

var (
	timedOut = codes{
		[]string{"57014"}, // query_canceled, also by an operator
		[]uint16{
			1969, // ER_STATEMENT_TIMEOUT of MariaDB
			3024, // ER_QUERY_TIMEOUT
		},
	}

	// interrupted ends a statement or a session that the server had accepted.
	interrupted = codes{
		[]string{
			"25P03", // idle_in_transaction_session_timeout
			"25P04", // transaction_timeout
			"40003", // statement_completion_unknown
			"57P01", // admin_shutdown
			"57P02", // crash_shutdown
			"57P05", // idle_session_timeout
		},
		[]uint16{
			1053,                   // ER_SERVER_SHUTDOWN
			1152,                   // ER_ABORTING_CONNECTION
			1158, 1159, 1160, 1161, // ER_NET_*: the server failed to read or write
			1180,       // ER_ERROR_DURING_COMMIT, as from a Galera node that loses its cluster
			1317,       // ER_QUERY_INTERRUPTED, by KILL QUERY or a shutdown
			1412,       // ER_TABLE_DEF_CHANGED
			1615,       // ER_NEED_REPREPARE
			1689,       // ER_LOCK_ABORTED
			1927,       // ER_CONNECTION_KILLED of MariaDB
			2006, 2013, // CR_SERVER_GONE_ERROR and CR_SERVER_LOST, passed on by a proxy
			3058,       // ER_USER_LOCK_DEADLOCK
			3100,       // ER_RUN_HOOK_ERROR, from a group member without a majority
			3169,       // ER_SESSION_WAS_KILLED
			3781, 3782, // ER_GR_HOLD_*: a new primary is still catching up
			4031, // ER_CLIENT_INTERACTION_TIMEOUT
		},
	}

	// unavailable refuses a client until the server has started or has room.
	unavailable = codes{
		[]string{
			"08",    // connection exception; see also finalRefusal
			"53",    // insufficient resources: disk, memory, connections
			"57P03", // cannot_connect_now
		},
		[]uint16{
			1021, 1114, 3675, // ER_DISK_FULL, ER_RECORD_FILE_FULL, ER_DISK_FULL_NOWAIT
			1037, 1041, 3015, // ER_OUTOFMEMORY, ER_OUT_OF_RESOURCES, ER_ENGINE_OUT_OF_MEMORY
			1040, // ER_CON_COUNT_ERROR
			1047, // ER_UNKNOWN_COM_ERROR, from a Galera node that is not ready
			1135, // ER_CANT_CREATE_THREAD
			1203, // ER_TOO_MANY_USER_CONNECTIONS
			1206, // ER_LOCK_TABLE_FULL
			1226, // ER_USER_LIMIT_REACHED
			1461, // ER_MAX_PREPARED_STMT_COUNT_REACHED
			1637, // ER_TOO_MANY_CONCURRENT_TRXS
			3032, // ER_SERVER_OFFLINE_MODE
			3168, // ER_SERVER_ISNT_AVAILABLE
			4081, // ER_DA_GLOBAL_CONN_LIMIT
		},
	}

	syntaxError = codes{[]string{"42601"}, []uint16{1064}} // syntax_error, ER_PARSE_ERROR
	noTable     = codes{[]string{"42P01"}, []uint16{1146}} // undefined_table, ER_NO_SUCH_TABLE

	// levelIsFixed refuses to change the isolation level of a transaction that has begun.
	levelIsFixed = codes{states: []string{"25001"}} // active_sql_transaction

	// noCatalogue comes from a server that hides its catalogue or only resembles PostgreSQL.
	noCatalogue = codes{states: []string{
		"0A000", // feature_not_supported
		"42501", // insufficient_privilege
		"42883", // undefined_function
	}}

	writesRefused = codes{
		[]string{"25006"}, // read_only_sql_transaction
		[]uint16{
			1036, // ER_OPEN_AS_READONLY
			1290, // ER_OPTION_PREVENTS_STATEMENT
			1792, // ER_CANT_EXECUTE_IN_READ_ONLY_TRANSACTION
			1836, // ER_READ_ONLY_MODE
			1874, // ER_INNODB_READ_ONLY
			3989, // ER_SCHEMA_READ_ONLY
		},
	}
)

func (c codes) match(err error) bool {
	state, number := codeOf(err)
	return slices.Contains(c.numbers, number) ||
		slices.ContainsFunc(c.states, func(prefix string) bool { return strings.HasPrefix(state, prefix) })
}

// permanent reports whether the server will give the same error next time, as for
// a missing privilege or an unknown function.
func permanent(d dialect.Dialect, err error) bool {
	if d.Kind() == dialect.KindSQLite {
		return d.Class(err) == dialect.Rejected
	}
	passing := d.Class(err).Transient() || interrupted.match(err) || timedOut.match(err) || unavailable.match(err)
	return fromServer(err) && !passing
}

func fromServer(err error) bool {
	state, number := codeOf(err)
	return state != "" || number != 0
}

// finalRefusal matches the refusals that no retry cures, among PgBouncer's own and those that it
// passes on from a login. It gives them the same SQLSTATE as an outage, 08P01; see its src/client.c.
var finalRefusal = regexp.MustCompile(`authentication failed|login (rejected|failed:)|no such (user|database)|` +
	`not allowed|disallowed|unsupported|SSL required|config error|does not exist|not permitted|permission denied|pg_hba`)

// codeOf returns the SQLSTATE of a PostgreSQL error or the number of a MySQL error.
func codeOf(err error) (state string, number uint16) {
	var pg interface{ SQLState() string }
	if errors.As(err, &pg) {
		if pg.SQLState() == "08P01" && finalRefusal.MatchString(fmt.Sprint(pg)) {
			return "28000", 0 // invalid_authorization_specification, as on a direct connection
		}
		return pg.SQLState(), 0
	}
	if my, ok := errors.AsType[*mysql.MySQLError](err); ok {
		return "", my.Number
	}
	return "", 0
}
