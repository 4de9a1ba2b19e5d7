package rowlock

import (
	"context"
	"errors"
	"time"

	"github.com/go-sql-driver/mysql"
)

const (
	// mysqlStatementLog is ER_BINLOG_STMT_MODE_AND_ROW_ENGINE: with
	// binlog_format=STATEMENT, InnoDB refuses writes at READ COMMITTED.
	mysqlStatementLog = 1665

	// maxIdle is within the range of both servers' idle timeouts.
	maxIdle = 24 * time.Hour
)

// inTx runs one transaction of a [Record].
//
// It uses READ COMMITTED. At REPEATABLE READ, PostgreSQL hides a hold that was added
// during the wait for the row, so a release would free a held lock. InnoDB is safe at
// that level, but its gap locks make different keys block each other.
//
// The server ends the transaction of a client that is silent for a request timeout.
// A client that is cut off would otherwise keep the row locked, whatever the TTL.
func (p recordProtocol) inTx(ctx context.Context, work func(context.Context, *Tx) error) error {
	db := *p.db
	db.cfg.ReadCommitted = !p.logsStatements.Load()
	err := db.inTx(ctx, Wait{idle: min(db.cfg.RequestTimeout, maxIdle)}, work)
	if e, ok := errors.AsType[*mysql.MySQLError](err); ok && e.Number == mysqlStatementLog && db.cfg.ReadCommitted {
		p.logsStatements.Store(true)
		return p.inTx(ctx, work)
	}
	return err
}
