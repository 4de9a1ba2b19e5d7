package rowserver

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

var (
	// ofLocks matches the locks' own statements, which the model's exact rules would refuse.
	ofLocks = regexp.MustCompile(`^(SHOW default_transaction_read_only` +
		`|INSERT INTO lockstep_rows \(name\) VALUES \(\$1\)\s+ON CONFLICT \(name\) DO NOTHING` +
		`|SELECT name FROM lockstep_rows WHERE name = convert_from\(decode\('[0-9a-f]*', 'hex'\), ` +
		`pg_client_encoding\(\)\) FOR UPDATE( NOWAIT)?)$`)
	// setsWait matches the locks' only setting. It is theirs only within a transaction.
	setsWait = regexp.MustCompile(`^SET LOCAL lock_timeout = (\d{1,9}|DEFAULT)$`)
	// createsLocks matches the statement that creates the locks' table.
	createsLocks = regexp.MustCompile(`^\s*CREATE TABLE lockstep_rows \(name text PRIMARY KEY\);?\s*$`)
)

func refuse(statement, why string) error {
	return fmt.Errorf("%w: the stand-in for PostgreSQL refuses %q: %s; use a real database",
		errors.ErrUnsupported, sqltext.Printable(statement), why)
}

// conn is a connection, and also its transaction. database/sql calls one method at a time.
type conn struct {
	server  *Server
	session simsql.Session
	closed  bool
	reading bool // the rows of a query are open
}

// do executes a statement and waits for the answer. If ctx ends first, it closes the connection as
// pgx does, which rolls the transaction back.
func (c *conn) do(ctx context.Context, statement string, args ...driver.NamedValue) (simsql.Answer, error) {
	switch {
	case c.closed:
		return simsql.Answer{}, driver.ErrBadConn
	case ctx.Err() != nil:
		return simsql.Answer{}, ctx.Err()
	case c.reading:
		return simsql.Answer{}, refuse(statement, "close the rows of the last query first, as pgx requires")
	case strings.HasPrefix(statement, "SAVEPOINT"):
		return simsql.Answer{}, refuse(statement, "it has no savepoints, which rowlock.InLease needs")
	case createsLocks.MatchString(statement) && !c.inTransaction() && !c.server.created.Swap(true):
		return simsql.Answer{}, nil // New has created the table, but the caller need not know that
	}
	trusted := ofLocks.MatchString(statement) || setsWait.MatchString(statement) && c.inTransaction()
	why := unfitKey(args)
	if !trusted {
		why = unfitText(statement)
	}
	if why != "" {
		return simsql.Answer{}, refuse(statement, why)
	}
	select {
	case a := <-c.send(simsql.Statement{Text: statement, Args: simsql.Values(args), Trusted: trusted}):
		if r, ok := errors.AsType[*simsql.Refusal](a.Err); ok {
			return a, refuse(statement, r.Why)
		}
		if errors.Is(a.Err, simsql.ErrRolledBack) { // PostgreSQL reports that only in the command's tag, which Commit reads
			return simsql.Answer{Err: a.Err}, nil
		}
		a.Affected = max(a.Affected, 0) // pgx counts no rows for a statement such as BEGIN
		return a, a.Err
	case <-ctx.Done():
		_ = c.Close() // never fails
		return simsql.Answer{}, ctx.Err()
	}
}

func (c *conn) inTransaction() bool {
	c.server.mu.Lock()
	defer c.server.mu.Unlock()
	state := c.session.(simsql.Observed).State().State
	return state != "" && state != simsql.Idle
}

// send starts a statement, and returns the channel for its answer.
func (c *conn) send(s simsql.Statement) <-chan simsql.Answer {
	if c.server.OnStatement != nil {
		c.server.OnStatement()
	}
	answer := make(chan simsql.Answer, 1) // the model answers under the mutex, so it must not block
	c.server.mu.Lock()
	defer c.server.mu.Unlock()
	c.session.Do(s, func(a simsql.Answer) { answer <- a })
	return answer
}

// ExecContext implements driver.ExecerContext.
func (c *conn) ExecContext(ctx context.Context, statement string, args []driver.NamedValue) (driver.Result, error) {
	a, err := c.do(ctx, statement, args...)
	return simsql.Result(a), err
}

// QueryContext implements driver.QueryerContext.
func (c *conn) QueryContext(ctx context.Context, statement string, args []driver.NamedValue) (driver.Rows, error) {
	a, err := c.do(ctx, statement, args...)
	if err != nil {
		return nil, err
	}
	c.reading = true
	return rows{simsql.Rows(a), c}, nil
}

// rows keeps its connection busy until it is closed.
type rows struct {
	driver.Rows
	conn *conn
}

func (r rows) Close() error {
	r.conn.reading = false
	return r.Rows.Close()
}

// ResetSession implements driver.SessionResetter. Like pgx, it gives up a connection that has come back to the pool
// within a transaction.
func (c *conn) ResetSession(context.Context) error {
	if c.closed || c.inTransaction() {
		return driver.ErrBadConn
	}
	return nil
}

// BeginTx implements driver.ConnBeginTx.
func (c *conn) BeginTx(_ context.Context, opts driver.TxOptions) (driver.Tx, error) {
	readCommitted := driver.TxOptions{Isolation: driver.IsolationLevel(sql.LevelReadCommitted)}
	if opts != (driver.TxOptions{}) && opts != readCommitted {
		return nil, refuse("BEGIN", "it takes no option for a transaction but READ COMMITTED")
	}
	return c.Begin() // the server's default is READ COMMITTED, and no statement can change that
}

// IsValid implements driver.Validator.
func (c *conn) IsValid() bool { return !c.closed }

func (c *conn) Prepare(statement string) (driver.Stmt, error) {
	return nil, refuse(statement, "it prepares no statements")
}

func (c *conn) Begin() (driver.Tx, error) { return c, c.control("BEGIN") }
func (c *conn) Commit() error             { return c.control("COMMIT") }
func (c *conn) Rollback() error           { return c.control("ROLLBACK") }

func (c *conn) control(statement string) error {
	a, err := c.do(context.Background(), statement)
	if errors.Is(a.Err, simsql.ErrRolledBack) {
		return pgx.ErrTxCommitRollback
	}
	return err
}

func (c *conn) Close() error {
	c.closed = true
	c.server.mu.Lock()
	defer c.server.mu.Unlock()
	c.session.Close()
	return nil
}
