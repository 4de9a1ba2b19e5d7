// Package pgxfencing is for production use: it makes lock.DoTx and package sqlfencing work with
// pgx, without database/sql. The lock itself may live on any backend.
package pgxfencing

import (
	"context"
	"errors"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/fencing/sqlfencing"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

const rollbackLimit = 3 * time.Second

// Beginner is a *pgxpool.Pool, *pgxpool.Conn or *pgx.Conn.
type Beginner interface {
	BeginTx(ctx context.Context, opts pgx.TxOptions) (pgx.Tx, error)
}

// Begin returns the function with which lock.DoTx starts its transaction.
func Begin(db Beginner, opts pgx.TxOptions) func(context.Context) (Tx, error) {
	return func(ctx context.Context) (Tx, error) {
		tx, err := db.BeginTx(ctx, opts)
		return Tx{tx, ctx}, err
	}
}

// Tx is a transaction from [Begin]. It implements lock.Tx; pass its field Tx to
// code that needs a pgx.Tx.
type Tx struct {
	pgx.Tx
	ctx context.Context
}

// Commit commits under the context that began the transaction. If that context
// ends during the request, the commit may have taken place despite the error.
func (t Tx) Commit() error { return t.Tx.Commit(t.ctx) }

// Rollback undoes the transaction even if its context has ended. After 3 s without
// an answer it closes the connection instead.
func (t Tx) Rollback() error {
	ctx, cancel := clock.Real().WithTimeout(context.WithoutCancel(t.ctx), rollbackLimit)
	defer cancel()
	err := t.Tx.Rollback(ctx)
	if errors.Is(err, pgx.ErrTxClosed) || errors.Is(err, pgconn.ErrConnClosed) {
		return nil // the transaction has ended already, or ends with its connection
	}
	return err
}

// Querier is a [Tx], or a transaction, connection or pool of pgx.
type Querier interface {
	Exec(ctx context.Context, statement string, args ...any) (pgconn.CommandTag, error)
	QueryRow(ctx context.Context, query string, args ...any) pgx.Row
}

// On returns a connection for package sqlfencing that sends through q. Its
// statements have ? for their arguments, not $1.
func On(q Querier) sqlfencing.Conn { return conn{q} }

type conn struct{ q Querier }

func (conn) Dialect() dialect.Dialect { return dialect.Postgres() }

func (c conn) Exec(ctx context.Context, statement string, args ...any) (int64, error) {
	tag, err := c.q.Exec(ctx, sqlengine.Rewrite(c.Dialect(), statement, nil, args), args...)
	return tag.RowsAffected(), err
}

func (c conn) One(ctx context.Context, query string, args []any, dest ...any) error {
	err := c.q.QueryRow(ctx, sqlengine.Rewrite(c.Dialect(), query, nil, args), args...).Scan(dest...)
	if errors.Is(err, pgx.ErrNoRows) {
		return sqlfencing.ErrNoRow
	}
	return err
}
