package rowlock

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/pinned"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// rowProtocol implements pinned.Protocol.
type rowProtocol struct {
	db       *DB
	table    *sqlengine.Table
	newOwner func() string
	server   rowServer
	insert   string // in the database's dialect
}

func newRowProtocol(db *DB, table *sqlengine.Table, newOwner func() string) *rowProtocol {
	d := db.Dialect()
	var server rowServer = postgresRows{}
	ifPresent := "ON CONFLICT (name) DO NOTHING"
	if d.Kind() == dialect.KindMySQL {
		server, ifPresent = mysqlRows{}, "ON DUPLICATE KEY UPDATE name = name"
	}
	return &rowProtocol{
		db: db, table: table, newOwner: newOwner, server: server,
		insert: d.Rewrite("INSERT INTO {table} (name) VALUES (?) "+ifPresent, nil),
	}
}

// Begin implements pinned.Protocol.
func (p *rowProtocol) Begin(ctx context.Context, key string, wait time.Duration) (pinned.Session, error) {
	w := NoWait()
	if wait > 0 {
		w = Within(wait)
	}
	tx, err := p.db.begin(ctx, w)
	if err != nil {
		return nil, err
	}
	return &rowSession{protocol: p, tx: tx, key: key}, nil
}

// rowSession is the transaction that locks one row. It implements pinned.Session.
type rowSession struct {
	protocol *rowProtocol
	tx       *Tx
	key      string
}

func (s *rowSession) Conn() *sql.Conn                  { return s.tx.conn }
func (s *rowSession) Owner() string                    { return s.protocol.newOwner() }
func (s *rowSession) Check(ctx context.Context) error  { return s.protocol.server.check(ctx, s.tx.conn) }
func (s *rowSession) Unlock(ctx context.Context) error { return s.tx.send(ctx, "COMMIT") }
func (s *rowSession) Undo(ctx context.Context) error   { return s.tx.send(ctx, "ROLLBACK") }
func (s *rowSession) ReturnConn(ctx context.Context)   { s.tx.returnConn(ctx) }

func (s *rowSession) Lock(ctx context.Context, tag string) error {
	err := s.lockRow(ctx, s.tx.wait, tag)
	if errors.Is(err, sql.ErrNoRows) {
		if err = s.createRow(ctx, tag); err == nil {
			err = s.lockRow(ctx, s.tx.wait, tag)
		}
	}
	switch {
	case err == nil:
		return nil
	case errors.Is(err, sql.ErrNoRows):
		return fmt.Errorf("%w: %w", pinned.ErrRowMissing, err)
	case s.tx.db.isVictim(err):
		return fmt.Errorf("%w: %w", pinned.ErrRetry, err)
	case !s.isBusy(err):
		return err
	case s.tx.wait.mode == noWait && !s.protocol.server.isRowLocked(err):
		return s.lockUnlessHeld(ctx, err)
	}
	return s.held(err)
}

func (s *rowSession) isBusy(err error) bool { return s.tx.Dialect().Class(err) == dialect.Busy }

func (s *rowSession) held(busy error) error {
	return fmt.Errorf("%w: %w", lock.ErrHeld, s.tx.explain(busy))
}

func (s *rowSession) lockRow(ctx context.Context, w Wait, tag string) error {
	return s.protocol.server.lock(ctx, s.tx.conn, s.protocol.table.SQL(), s.key, w.clause(s.tx.Dialect().Kind())+tag)
}

// lockUnlessHeld handles an error that may mean a locked row or a locked table. SKIP
// LOCKED distinguishes them: it skips the row, but waits for the table.
func (s *rowSession) lockUnlessHeld(ctx context.Context, busy error) error {
	t := s.tx
	err := t.send(ctx, append([]string{"ROLLBACK"}, t.script.begin...)...)
	if err == nil {
		err = s.lockRow(ctx, SkipLocked(), "")
	}
	if errors.Is(err, sql.ErrNoRows) {
		if err = s.findRow(ctx); err == nil {
			return s.held(busy)
		}
	}
	switch {
	case errors.Is(err, sql.ErrNoRows): // it was the insert that had to wait
		return fmt.Errorf("%w: %w", pinned.ErrRetry, busy)
	case s.isBusy(err):
		return fmt.Errorf("%w: %w", pinned.ErrTableLocked, err)
	}
	return err
}

// findRow returns sql.ErrNoRows unless the row exists. It does not wait for a holder.
func (s *rowSession) findRow(ctx context.Context) error {
	d := s.tx.Dialect()
	if d.Kind() == dialect.KindMySQL { // in a SERIALIZABLE transaction every read locks
		if err := s.tx.send(ctx, "ROLLBACK"); err != nil {
			return err
		}
	}
	query := d.Rewrite("SELECT 1 FROM "+s.protocol.table.SQL()+" WHERE name = ?", nil)
	return s.tx.conn.QueryRowContext(ctx, query, s.key).Scan(new(int))
}

// createRow inserts the row in a separate transaction. On InnoDB, two transactions
// that have both locked the absent row would deadlock over the insert.
func (s *rowSession) createRow(ctx context.Context, tag string) error {
	t := s.tx
	var setUp []string
	if t.wait.mode == noWait && t.Dialect().Kind() == dialect.KindMySQL {
		// The insert waits if another client has just created and locked the row.
		// It has no NOWAIT, so it gets the shortest bound.
		t.script = Within(time.Second).script(t.db.cfg)
		setUp = t.script.setUp
	}
	if err := t.send(ctx, slices.Concat([]string{"ROLLBACK"}, setUp, t.script.begin)...); err != nil {
		return err
	}
	if _, err := t.conn.ExecContext(ctx, inTable(s.protocol.table.SQL(), s.protocol.insert)+tag, s.key); err != nil {
		return err
	}
	return t.send(ctx, append([]string{"COMMIT"}, t.script.begin...)...)
}
