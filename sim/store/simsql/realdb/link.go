package realdb

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"net"
	"slices"
	"strings"
	"sync"

	"github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

// dialect holds what differs between the servers. In its statements, %s is a name and %d the id of a connection.
type dialect struct {
	store   string
	product string
	dialer  func(a lock.Address, url string) (dialer, error)

	introduce               string // marks the connection as an owner's, and selects its user and the server's version
	grantee                 func(user string) string
	grantCreate, grantWaits string
	leftovers               string // selects the scratch databases whose owners are gone
	create, drop            string
	kills                   string // selects statements that end the sessions in a database
	settings                string // selects what the answers to a file's statements can depend on
	levelSetting            string // the name of the default isolation level among those
	recorders               int    // how many scratch databases record tapes at once
	untransactional         string // selects the tables whose writes others see at once; empty if CREATE TABLE makes none

	identify string   // selects the id of the connection, and its database
	observe  []string // prepare the observer's connection
	wipe     []string // empty a scratch database; @ stands for its name
	columns  string   // selects each column's table, the table and the column in quotes, and 1 if it is in the key

	begin  string   // prepares a session; %s is its level
	level  string   // the default level
	reset  []string // free all locks of a session
	cancel string
	// waits returns what those of the connections wait for that wait.
	waits func(ctx context.Context, l *link, ids []int64) (map[int64]block, error)
}

// dialer connects to a database, or to none in particular if the name is empty. For matched, see [Config.Matched].
type dialer func(ctx context.Context, database string, matched bool) (conn, error)

// conn is a driver's connection. It is useless once a context of do has ended.
type conn interface {
	do(context.Context, simsql.Statement, part) simsql.Answer
	close()
}

// part says how much of a statement to send. If the part before its automatic commit fails, the transaction ends at once.
type part int

const (
	whole part = iota
	beforeCommit
	onlyCommit
)

// link is a connection that another goroutine can close while it is in use.
type link struct {
	id      int64
	matched bool // see [Config.Matched]
	closed  context.Context
	end     context.CancelFunc
	mu      sync.Mutex // held while conn is in use
	conn    conn
}

// open returns a connection that the caller has to close.
func (s *Server) open(ctx context.Context, database string, matched bool) (*link, error) {
	limited, cancel := context.WithTimeout(ctx, dialLimit)
	defer cancel()
	c, err := s.dial(limited, database, matched)
	if err != nil {
		return nil, errors.Join(limited.Err(), err)
	}
	l := &link{conn: c, matched: matched}
	l.closed, l.end = context.WithCancel(context.Background())
	about, err := l.run(ctx, s.dialect.identify)
	if err == nil {
		l.id, _ = about[0][0].(int64)
		pg, isPostgres := c.(postgresConn)
		// A pooler announces a process id of its own, and may send every client to one database.
		if isPostgres && int64(pg.PID()) != l.id || database != "" && about[0][1] != database {
			err = errPooler
		}
	}
	if err != nil {
		l.close()
		return nil, err
	}
	return l, nil
}

var errPooler = fmt.Errorf("%w is behind a connection pooler such as PgBouncer, where clients can share a session "+
	"and its locks: use the address of the server itself", ErrServer)

// connect returns a connection that ends with the server at the latest.
func (s *Server) connect(ctx context.Context, database string, matched bool) (*link, error) {
	l, err := s.open(ctx, database, matched)
	if err != nil {
		return nil, s.fail(ctx, err)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.failure != nil {
		l.close()
		return nil, s.failure
	}
	s.links[l] = true
	return l, nil
}

func (s *Server) disconnect(l *link) {
	l.close()
	s.mu.Lock()
	defer s.mu.Unlock()
	delete(s.links, l)
}

func (l *link) close() {
	l.end()
	l.mu.Lock()
	defer l.mu.Unlock()
	l.conn.close()
}

// do sends a statement, and waits for its answer until ctx ends or the link is closed.
func (l *link) do(ctx context.Context, st simsql.Statement, p part) simsql.Answer {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	defer context.AfterFunc(l.closed, cancel)()
	l.mu.Lock()
	defer l.mu.Unlock()
	a := l.conn.do(ctx, st, p)
	if a.Err != nil && ctx.Err() != nil {
		a.Err = ctx.Err()
	}
	return a
}

// ask is like do, with a time limit.
func (l *link) ask(ctx context.Context, st simsql.Statement) simsql.Answer {
	ctx, cancel := context.WithTimeout(ctx, answerLimit)
	defer cancel()
	return l.do(ctx, st, whole)
}

// run sends statements of this package until one fails, and returns the rows of the last.
func (l *link) run(ctx context.Context, statements ...string) ([][]driver.Value, error) {
	var a simsql.Answer
	for i := 0; i < len(statements) && a.Err == nil; i++ {
		a = l.ask(ctx, simsql.Statement{Text: statements[i]})
	}
	return a.Rows, a.Err
}

// state returns the SQLSTATE of an error with which a server has answered and kept the connection, or "".
func state(err error) string {
	const shutdown, killed = 1053, 1927
	if e, ok := errors.AsType[*pgconn.PgError](err); ok && e.SeverityUnlocalized != "FATAL" && e.SeverityUnlocalized != "PANIC" {
		return e.Code
	}
	if e, ok := errors.AsType[*mysql.MySQLError](err); ok && e.Number != shutdown && e.Number != killed {
		return string(e.SQLState[:])
	}
	return ""
}

// isMySQL reports whether err has one of MySQL's numbers.
func isMySQL(err error, numbers ...uint16) bool {
	e, ok := errors.AsType[*mysql.MySQLError](err)
	return ok && slices.Contains(numbers, e.Number)
}

// isDenied reports whether the user lacks a right.
func isDenied(err error) bool { return state(err) == "42501" || isMySQL(err, 1044, 1142, 1227) }

// shortCause returns the innermost reason for a lost or refused connection. Drivers list every attempt.
func shortCause(err error) string {
	if e, ok := errors.AsType[*pgconn.PgError](err); ok {
		return e.Message
	}
	if e, ok := errors.AsType[*net.OpError](err); ok {
		return e.Error()
	}
	if errors.Is(err, mysql.ErrInvalidConn) || errors.Is(err, driver.ErrBadConn) || errors.Is(err, io.ErrUnexpectedEOF) {
		return "the connection is lost"
	}
	lines := strings.Split(err.Error(), "\n")
	return strings.TrimSpace(lines[len(lines)-1])
}
