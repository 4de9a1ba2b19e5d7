package sqlengine

import (
	"context"
	"database/sql"
	"fmt"
)

// A PostgreSQL primary cannot become a standby without ending its sessions. But a switchover
// may only turn on default_transaction_read_only, which leaves sessions and their locks alive.
// A session takes over the new value between two statements, also within a transaction.
const (
	// PostgresReadOnly is the name of that setting.
	PostgresReadOnly = "default_transaction_read_only"

	// serverWide is true for a row of pg_settings whose value comes from the server's own
	// configuration, which includes ALTER SYSTEM, and not from a role, a database or a client.
	serverWide = "source IN ('configuration file', 'command line')"
)

// ErrDemoted is the [ErrReadOnly] of a PostgreSQL that is not a standby.
var ErrDemoted = fmt.Errorf("%s is on: %w", PostgresReadOnly, ErrReadOnly)

// RequireWritable returns [ErrDemoted] if [PostgresReadOnly] is on in a session. It uses SHOW,
// because even SELECT 1 takes a snapshot, for which CREATE INDEX CONCURRENTLY would wait.
func RequireWritable(ctx context.Context, conn *sql.Conn) error {
	var setting string
	if err := conn.QueryRowContext(ctx, "SHOW "+PostgresReadOnly).Scan(&setting); err != nil || setting == "off" {
		return err
	}
	return ErrDemoted
}

// RequireReadOnlyRole returns [ErrDemoted] unless a read-only session has that setting from
// its role, database or client. pg_settings is too slow to be read for other sessions.
// A user who may not read it passes.
func RequireReadOnlyRole(ctx context.Context, conn *sql.Conn) error {
	var readable bool // a refused query would abort the session's transaction
	err := conn.QueryRowContext(ctx, "SELECT has_table_privilege('pg_settings', 'SELECT')").Scan(&readable)
	if err != nil || !readable {
		return err
	}
	const query = "SELECT source = 'default' OR " + serverWide + " FROM pg_settings WHERE name = '" + PostgresReadOnly + "'"
	var fromServer bool // the source is the default if the demotion has just been undone
	if err := conn.QueryRowContext(ctx, query).Scan(&fromServer); err != nil || !fromServer {
		return err
	}
	return ErrDemoted
}
