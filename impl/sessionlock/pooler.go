package sessionlock

import (
	"context"
	"database/sql"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// ErrPooler is the error of the lock.EventWarning that every call reports behind a
// pooler in transaction mode. Other programs' session locks are unsafe there.
var ErrPooler = errors.New("a pooler in transaction mode shares the database's sessions, so locks are held in open transactions")

func (p *protocol) warning() error {
	if p.pooled.Load() {
		return ErrPooler
	}
	return nil
}

// findPooler asks two connections for their backends. Without a pooler in transaction
// mode each has its own and keeps it. The order of the queries exposes both a pooler that
// reuses the latest session and one that rotates them.
func (p *protocol) findPooler(ctx context.Context, limit sqlengine.RequestLimit) error {
	if p.db.Stats().MaxOpenConnections == 1 {
		return nil
	}
	var conns [2]*sql.Conn
	for i := range conns {
		ctx, cancel := limit(ctx)
		defer cancel()
		conn, err := p.db.Conn(ctx)
		if err != nil {
			return ctx.Err() // a user who is allowed one connection can still lock
		}
		defer conn.Close()
		conns[i] = conn
	}
	var pids [4]int64
	for i, conn := range []*sql.Conn{conns[0], conns[1], conns[1], conns[0]} {
		if err := limit.Scan(ctx, conn.QueryRowContext, "SELECT pg_backend_pid()", &pids[i]); err != nil {
			return explainPrepared(err)
		}
	}
	p.pooled.Store(pids[0] == pids[1] || pids[0] != pids[3] || pids[1] != pids[2])
	return nil
}

// explainPrepared names the likely cause of a duplicate (42P05) or missing (26000)
// prepared statement.
func explainPrepared(err error) error {
	var e interface{ SQLState() string }
	if errors.As(err, &e) && (e.SQLState() == "42P05" || e.SQLState() == "26000") {
		return fmt.Errorf("%w: behind this pooler, turn prepared statements off (pgx: default_query_exec_mode=exec): %w", lock.ErrInvalid, err)
	}
	return err
}
