package sqlengine

import (
	"database/sql"
	"database/sql/driver"
	"errors"
	"slices"
	"strings"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// ErrReadOnly is a connector's error for a server that does not accept writes.
var ErrReadOnly = errors.New("the server is a standby or read-only; locks need the primary")

// Outage reports whether a waiter should sit err out: a lost connection, a request
// without an answer, or a server that is starting, stopping, full or read-only.
// Refusals count only once k has reached the server; before that the address is
// probably wrong. The caller checks its own context first.
func Outage(k *lifecycle.Keeper, d dialect.Dialect, err error) bool {
	state, number := codes(err)
	switch {
	case slices.Contains(interruptedStates, state), slices.Contains(interruptedNumbers, number):
		return true
	case slices.Contains(unavailableStates, state), slices.Contains(unavailableNumbers, number),
		strings.HasPrefix(state, "08"), // connection exception; PgBouncer uses it for all its refusals
		readOnly(err):
		return k.HasReached()
	case d.Class(err) != dialect.Unknown:
		return false
	}
	return k.Disconnected(err) ||
		errors.Is(err, driver.ErrBadConn) || errors.Is(err, sql.ErrConnDone) || errors.Is(err, mysql.ErrInvalidConn)
}

// Codes from the error references of PostgreSQL (states), and of MySQL and MariaDB
// (numbers).
var (
	interruptedStates = []string{
		"25P03", // idle_in_transaction_session_timeout
		"57P01", // admin_shutdown
		"57P02", // crash_shutdown
		"57P05", // idle_session_timeout
	}
	unavailableStates = []string{
		"53300", // too_many_connections
		"57P03", // cannot_connect_now
	}
	interruptedNumbers = []uint16{
		1053, // ER_SERVER_SHUTDOWN
		1927, // ER_CONNECTION_KILLED
		4031, // ER_CLIENT_INTERACTION_TIMEOUT
	}
	unavailableNumbers = []uint16{
		1040, // ER_CON_COUNT_ERROR
		1047, // ER_UNKNOWN_COM_ERROR, from a Galera node that is not ready
		1203, // ER_TOO_MANY_USER_CONNECTIONS
	}
	readOnlyNumbers = []uint16{
		1290, // ER_OPTION_PREVENTS_STATEMENT
		1792, // ER_CANT_EXECUTE_IN_READ_ONLY_TRANSACTION
		1836, // ER_READ_ONLY_MODE
	}
)

// readOnly reports whether err comes from a server that does not accept writes.
func readOnly(err error) bool {
	state, number := codes(err)
	if state == "" && number == 0 {
		return errors.Is(err, ErrReadOnly)
	}
	return state == "25006" || slices.Contains(readOnlyNumbers, number) // read_only_sql_transaction
}

// codes returns the SQLSTATE of a PostgreSQL error or the number of a MySQL error.
func codes(err error) (state string, number uint16) {
	var pg interface{ SQLState() string }
	if errors.As(err, &pg) {
		return pg.SQLState(), 0
	}
	if my, ok := errors.AsType[*mysql.MySQLError](err); ok {
		return "", my.Number
	}
	return "", 0
}
