// The scheme postgres+session opens a session lock (package sessionlock) instead. It
// takes sslmode and these parameters:
//
//	raw       whether keys reach the server without hashing, false
//	check     time between a holder's checks of its session, 1s
//	slice     time that one statement waits for the lock, 1s
//	timeout   limit of a request, 3s
package postgres

import (
	"context"
	"errors"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/sessionurl"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/sqlurl"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

func init() { handle.Register("postgres+session", openSession) }

func openSession(ctx context.Context, a lock.Address) (lock.Client, error) {
	cfg := sessionurl.Parse(a.Params, dialect.Postgres())
	c, err := newConnector(a)
	if err != nil {
		return nil, err
	}
	db := sqlurl.Pool(c, a)
	if err := db.PingContext(ctx); err != nil {
		return nil, errors.Join(err, db.Close())
	}
	// The login shows a pooler but not its mode, so assume that it shares sessions.
	cfg.InTransaction = c.pooled.Load()
	return sessionurl.Open(ctx, db, cfg)
}
