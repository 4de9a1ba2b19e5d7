// Package sessionurl opens a session lock with the parameters of a URL.
package sessionurl

import (
	"context"
	"database/sql"
	"errors"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sessionlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// PoolSize reads the parameter pool. The default is no limit: every holder and waiter
// pins a connection, so with a limit, holders that need a second lock can deadlock.
func PoolSize(p *lock.Params) int { return p.Int("pool", 0) }

// Parse reads raw, check, slice and timeout. The caller checks p.Err.
func Parse(p *lock.Params, d dialect.Dialect) sessionlock.Config {
	return sessionlock.Config{
		Dialect:        d,
		RawKeys:        p.Bool("raw", false),
		CheckEvery:     p.Duration("check", 0),
		Slice:          p.Duration("slice", 0),
		RequestTimeout: p.Duration("timeout", 0),
	}
}

// Open reaches the server and returns a client that owns db. It closes db if it fails.
func Open(ctx context.Context, db *sql.DB, cfg sessionlock.Config) (lock.Client, error) {
	m, err := sessionlock.New(db, cfg)
	if err == nil {
		err = m.Ping(ctx)
	}
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	return handle.New(m, db.Close), nil
}
