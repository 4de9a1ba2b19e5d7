package dialect

import (
	"errors"

	"github.com/go-sql-driver/mysql"
)

// Class classifies a database error by its consequence for a lock.
type Class int

const (
	// Unknown: the statement may have taken effect. The connection broke, the
	// context ended, or the server was interrupted or failed, perhaps while committing.
	Unknown Class = iota
	// Rejected: the server refused the statement; nothing was changed.
	Rejected
	// Busy: another session has locked a row or the database; nothing was changed. The
	// codes do not distinguish NOWAIT from a wait that timed out.
	Busy
	// Retry: the server rolled the transaction back after a deadlock or a conflict. The
	// caller should run it again.
	Retry
	// Duplicate: a unique index refused the row.
	Duplicate
)

var classNames = [...]string{"unknown", "rejected", "busy", "retry", "duplicate"}

// String returns the name of the class.
func (c Class) String() string { return classNames[c] }

// Transient reports whether the statement had no effect and can be retried.
func (c Class) Transient() bool { return c == Busy || c == Retry }

// Class classifies err. It recognises drivers by the shape of their errors: pgx and
// lib/pq have an SQLState method, modernc.org/sqlite a Code method, and
// go-sql-driver/mysql its own type.
func (d Dialect) Class(err error) Class {
	switch d.kind {
	case KindPostgres:
		return classPostgres(err)
	case KindMySQL:
		return classMySQL(err)
	default:
		return classSQLite(err)
	}
}

// classPostgres follows appendix A of the PostgreSQL manual, "PostgreSQL Error
// Codes".
func classPostgres(err error) Class {
	var e interface{ SQLState() string }
	if !errors.As(err, &e) {
		return Unknown
	}
	state := e.SQLState()
	switch state {
	case "55P03": // lock_not_available: NOWAIT, or lock_timeout passed
		return Busy
	case "40001", "40P01": // serialization_failure, deadlock_detected
		return Retry
	case "23505": // unique_violation
		return Duplicate
	case "25P04", "40003", "53100": // transaction_timeout, statement_completion_unknown, disk_full
		return Unknown
	}
	switch state[:min(2, len(state))] {
	case "08", "57", "58", "XX", "": // connection exception, operator intervention, system and internal error
		return Unknown
	}
	return Rejected
}

// mysqlClasses contains the errors of MySQL and MariaDB whose SQLSTATE does not give
// their class. The names are those of the servers' error references.
var mysqlClasses = map[uint16]Class{
	1205: Busy,      // ER_LOCK_WAIT_TIMEOUT; MariaDB uses it for NOWAIT as well
	3572: Busy,      // ER_LOCK_NOWAIT
	1020: Retry,     // ER_CHECKREAD, under MariaDB's innodb_snapshot_isolation
	1213: Retry,     // ER_LOCK_DEADLOCK
	3101: Retry,     // ER_TRANSACTION_ROLLBACK_DURING_COMMIT, a conflict in Group Replication
	1062: Duplicate, // ER_DUP_ENTRY
	1053: Unknown,   // ER_SERVER_SHUTDOWN
	1317: Unknown,   // ER_QUERY_INTERRUPTED
	1927: Unknown,   // ER_CONNECTION_KILLED

	// These are raised before a statement starts, or undo it.
	1036: Rejected, // ER_OPEN_AS_READONLY
	1040: Rejected, // ER_CON_COUNT_ERROR
	1047: Rejected, // ER_UNKNOWN_COM_ERROR
	1114: Rejected, // ER_RECORD_FILE_FULL
	1129: Rejected, // ER_HOST_IS_BLOCKED
	1130: Rejected, // ER_HOST_NOT_PRIVILEGED
	1135: Rejected, // ER_CANT_CREATE_THREAD
	1175: Rejected, // ER_UPDATE_WITHOUT_KEY_IN_SAFE_MODE
	1193: Rejected, // ER_UNKNOWN_SYSTEM_VARIABLE
	1206: Rejected, // ER_LOCK_TABLE_FULL
	1290: Rejected, // ER_OPTION_PREVENTS_STATEMENT
	1364: Rejected, // ER_NO_DEFAULT_FOR_FIELD
	1366: Rejected, // ER_TRUNCATED_WRONG_VALUE_FOR_FIELD
	1412: Rejected, // ER_TABLE_DEF_CHANGED
	1615: Rejected, // ER_NEED_REPREPARE
	1637: Rejected, // ER_TOO_MANY_CONCURRENT_TRXS
	1665: Rejected, // ER_BINLOG_STMT_MODE_AND_ROW_ENGINE
	1820: Rejected, // ER_MUST_CHANGE_PASSWORD
	1836: Rejected, // ER_READ_ONLY_MODE
	1874: Rejected, // ER_INNODB_READ_ONLY
	3032: Rejected, // ER_SERVER_OFFLINE_MODE
	3819: Rejected, // ER_CHECK_CONSTRAINT_VIOLATED
	3989: Rejected, // ER_SCHEMA_READ_ONLY
	4031: Rejected, // ER_CLIENT_INTERACTION_TIMEOUT
}

func classMySQL(err error) Class {
	e, ok := errors.AsType[*mysql.MySQLError](err)
	if !ok {
		return Unknown
	}
	if class, listed := mysqlClasses[e.Number]; listed {
		return class
	}
	switch string(e.SQLState[:2]) {
	// A broken connection, an interrupt, or a "general error". The last includes failures
	// of the commit, of the binary log, and of a proxy's own connection.
	case "08", "70", "HY":
		return Unknown
	}
	return Rejected
}

// Result codes of SQLite, from https://www.sqlite.org/rescode.html.
const (
	sqliteBusy       = 5
	sqliteLocked     = 6
	sqliteInterrupt  = 9
	sqliteIOErr      = 10
	sqlitePrimaryKey = 1555 // SQLITE_CONSTRAINT_PRIMARYKEY
	sqliteUnique     = 2067 // SQLITE_CONSTRAINT_UNIQUE
)

func classSQLite(err error) Class {
	var e interface{ Code() int }
	if !errors.As(err, &e) {
		return Unknown
	}
	switch e.Code() {
	case sqlitePrimaryKey, sqliteUnique:
		return Duplicate
	}
	switch e.Code() & 0xff { // the low byte is the primary code
	case sqliteBusy, sqliteLocked:
		return Busy
	case sqliteInterrupt, sqliteIOErr:
		return Unknown
	}
	return Rejected
}
