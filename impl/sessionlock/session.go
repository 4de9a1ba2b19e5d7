package sessionlock

import (
	"context"
	"database/sql"
	"strings"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/pinned"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// target is one lock of the server.
type target interface {
	// begin prepares an attempt on the connection of s.
	begin(ctx context.Context, s session) (pinned.Session, error)
	inspect(ctx context.Context, db *sql.DB) (lock.State, error)
	// kill ends the connection of the holder with that ID, if it still holds the lock.
	kill(ctx context.Context, db *sql.DB, id string) (found bool, err error)
}

// protocol implements pinned.Protocol.
type protocol struct {
	db       *sql.DB
	cfg      Config
	pooled   atomic.Bool   // set once a pooler in transaction mode is detected
	attempts atomic.Uint64 // numbers the grants on MySQL
}

// inTransaction reports whether the next lock is held in an open transaction.
func (p *protocol) inTransaction() bool { return p.cfg.InTransaction || p.pooled.Load() }

// preflight refuses a read-only server and looks for a pooler. Unlike the queries
// for the settings, which a server may refuse, it must succeed.
func (p *protocol) preflight(ctx context.Context, limit sqlengine.RequestLimit) error {
	postgres := p.cfg.Dialect.Kind() == dialect.KindPostgres
	query := "SELECT " + sqlengine.MySQLReadOnly
	if postgres {
		query = "SELECT pg_is_in_recovery()"
	}
	var replica bool
	switch err := limit.Scan(ctx, p.db.QueryRowContext, query, &replica); {
	case err != nil:
		return explainPrepared(err)
	case replica:
		return sqlengine.ErrReadOnly
	case postgres:
		return p.findPooler(ctx, limit)
	}
	return nil
}

// Begin implements pinned.Protocol.
func (p *protocol) Begin(ctx context.Context, key string, wait time.Duration) (pinned.Session, error) {
	t, err := p.cfg.resolve(key)
	if err != nil {
		return nil, err
	}
	conn, err := sqlengine.Conn(ctx, p.db)
	if err != nil {
		return nil, err
	}
	s, err := t.begin(ctx, session{protocol: p, conn: conn, wait: wait, owner: p.cfg.NewOwner()})
	if err != nil {
		sqlengine.Discard(conn)
	}
	return s, err
}

// session is the part of a pinned.Session that both databases share.
type session struct {
	protocol *protocol
	conn     *sql.Conn
	wait     time.Duration
	owner    string
	answer   string // to the locking statement; empty if there was none
	// readOnlyRole means that the session was read-only at the grant, and so cannot see a demotion.
	readOnlyRole bool
}

// The answers of a locking statement.
const (
	granted  = "granted"
	held     = "held"
	readOnly = "read-only"
	shared   = "shared" // the session belongs to another holder
)

func (s *session) Conn() *sql.Conn            { return s.conn }
func (s *session) Owner() string              { return s.owner }
func (s *session) ReturnConn(context.Context) { _ = s.conn.Close() } // fails only if it is closed

// take sends a locking statement.
func (s *session) take(ctx context.Context, query string, args ...any) error {
	var answer string
	if err := s.conn.QueryRowContext(ctx, query, args...).Scan(&answer); err != nil {
		return err
	}
	s.answer, s.readOnlyRole = strings.CutSuffix(answer, readOnlyMark)
	if s.readOnlyRole {
		if err := sqlengine.RequireReadOnlyRole(ctx, s.conn); err != nil {
			return err
		}
	}
	switch s.answer {
	case granted:
		return nil
	case held:
		return lock.ErrHeld
	case readOnly:
		return sqlengine.ErrReadOnly
	}
	return pinned.ErrRetry
}

// refused reports whether the server has said that it granted nothing.
func (s *session) refused() bool { return s.answer != "" && s.answer != granted }

// confirm sends a query and returns lock.ErrNotHeld unless its result is true.
func (s *session) confirm(ctx context.Context, query string, args ...any) error {
	var ok sql.NullBool
	if err := s.conn.QueryRowContext(ctx, query, args...).Scan(&ok); err != nil || ok.Bool {
		return err
	}
	return lock.ErrNotHeld
}

func (s *session) exec(ctx context.Context, statement string, args ...any) error {
	_, err := s.conn.ExecContext(ctx, statement, args...)
	return err
}
