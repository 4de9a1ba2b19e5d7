// The scheme mysql+session opens a session lock (package sessionlock) instead. It
// takes tls and these parameters:
//
//	raw       whether keys reach the server without hashing, false
//	check     time between a holder's checks of its session, 1s
//	slice     time that one statement waits for the lock, 1s
//	timeout   limit of a request, 3s
package mysql

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/sessionurl"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

func init() { handle.Register("mysql+session", openSession) }

func openSession(ctx context.Context, a lock.Address) (lock.Client, error) {
	cfg := sessionurl.Parse(a.Params, dialect.MySQL())
	db, err := connect(a)
	if err != nil {
		return nil, err
	}
	return sessionurl.Open(ctx, db, cfg)
}
