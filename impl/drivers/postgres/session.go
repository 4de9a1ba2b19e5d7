package postgres

import (
	"context"
	"errors"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/sessionurl"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/sqlurl"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

func openSession(ctx context.Context, a lock.Address) (lock.Client, error) {
	cfg := sessionurl.Parse(a.Params, dialect.Postgres())
	size := sessionurl.PoolSize(a.Params)
	c, err := newConnector(a)
	if err != nil {
		return nil, err
	}
	db := sqlurl.Pool(c, a, size)
	if err := db.PingContext(ctx); err != nil {
		return nil, errors.Join(refusal(err), db.Close())
	}
	// The login shows a pooler but not its mode, so assume that it shares sessions.
	cfg.InTransaction = c.pooled.Load()
	return sessionurl.Open(ctx, db, cfg)
}
