package sqlfencing

import (
	"context"
	"database/sql"
	"errors"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Conn sends statements that have ? for their arguments. *rowlock.DB and
// *rowlock.Tx implement it; [On] adapts database/sql, and package pgxfencing pgx.
type Conn interface {
	Dialect() dialect.Dialect
	Exec(ctx context.Context, statement string, args ...any) (changed int64, err error)
	One(ctx context.Context, query string, args []any, dest ...any) error
}

// Querier is a *sql.Tx, *sql.Conn or *sql.DB.
type Querier interface {
	ExecContext(ctx context.Context, statement string, args ...any) (sql.Result, error)
	QueryRowContext(ctx context.Context, query string, args ...any) *sql.Row
}

// On returns a [Conn] that sends through q, for example the transaction of lock.DoTx.
func On(q Querier, d dialect.Dialect) Conn { return sqlConn{q, d} }

type sqlConn struct {
	q Querier
	d dialect.Dialect
}

func (c sqlConn) Dialect() dialect.Dialect { return c.d }

func (c sqlConn) Exec(ctx context.Context, statement string, args ...any) (int64, error) {
	return sqlengine.Changed(c.q.ExecContext(ctx, sqlengine.Rewrite(c.d, statement, nil, args), args...))
}

func (c sqlConn) One(ctx context.Context, query string, args []any, dest ...any) error {
	err := c.q.QueryRowContext(ctx, sqlengine.Rewrite(c.d, query, nil, args), args...).Scan(dest...)
	if errors.Is(err, sql.ErrNoRows) {
		return ErrNoRow
	}
	return err
}
