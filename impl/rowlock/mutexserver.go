package rowlock

import (
	"context"
	"database/sql"
	"encoding/hex"
	"errors"
	"strings"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
)

// rowServer sends the two statements of a [Mutex] that differ between servers.
type rowServer interface {
	// lock selects the row of key with a locking clause. Without a row it returns sql.ErrNoRows.
	lock(ctx context.Context, conn *sql.Conn, table, key, clause string) error
	// check returns an error unless the connection still has its locks.
	check(ctx context.Context, conn *sql.Conn) error
	// isRowLocked reports whether an error of class dialect.Busy rules out a locked table.
	isRowLocked(busy error) bool
}

// postgresRows leaves the holding transaction without a snapshot. CREATE INDEX
// CONCURRENTLY waits for the end of every transaction in which it has once seen one.
type postgresRows struct{}

// lock has no parameters: the portal of a statement with parameters keeps its snapshot
// until the next statement.
func (postgresRows) lock(ctx context.Context, conn *sql.Conn, table, key, clause string) error {
	r, err := conn.ExecContext(ctx, "SELECT name FROM "+table+
		" WHERE name = convert_from(decode('"+hex.EncodeToString([]byte(key))+"', 'hex'), pg_client_encoding()) "+clause)
	if n, err := sqlengine.Changed(r, err); err != nil || n > 0 {
		return err
	}
	return sql.ErrNoRows
}

// check need not allow for a read-only role, which cannot lock a row.
func (postgresRows) check(ctx context.Context, conn *sql.Conn) error {
	return sqlengine.RequireWritable(ctx, conn)
}

// isRowLocked knows the English message only; another language costs more requests.
func (postgresRows) isRowLocked(busy error) bool {
	return strings.Contains(busy.Error(), "could not obtain lock on row")
}

// mysqlRows asks for the server's role in both statements. A demoted primary keeps its
// sessions and their row locks, and lets a privileged user take more.
type mysqlRows struct{}

const (
	mysqlIsPrimary = "SELECT NOT " + sqlengine.MySQLReadOnly
	mysqlNoWait    = 3572 // ER_LOCK_NOWAIT, which MariaDB lacks
)

func (mysqlRows) lock(ctx context.Context, conn *sql.Conn, table, key, clause string) error {
	return requirePrimary(conn.QueryRowContext(ctx, mysqlIsPrimary+" FROM "+table+" WHERE name = ? "+clause, key))
}

func (mysqlRows) check(ctx context.Context, conn *sql.Conn) error {
	return requirePrimary(conn.QueryRowContext(ctx, mysqlIsPrimary))
}

func (mysqlRows) isRowLocked(busy error) bool {
	e, ok := errors.AsType[*mysql.MySQLError](busy)
	return ok && e.Number == mysqlNoWait
}

func requirePrimary(row *sql.Row) error {
	var primary bool
	if err := row.Scan(&primary); err != nil || primary {
		return err
	}
	return sqlengine.ErrReadOnly
}
