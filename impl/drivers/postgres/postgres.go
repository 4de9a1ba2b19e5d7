// Package postgres registers the scheme postgres with lock.Open: a lock table on
// PostgreSQL. It is imported for that effect alone.
//
//	postgres://[user:password@]host[:port][,host…]/database
//
// The default port is 5432. Parameters:
//
//	ttl       length of a lease, 30s
//	renew     whether leases are renewed, true
//	timeout   see sqllock.Config.RequestTimeout
//	table     name of the table
//	schema    whether the table is made where it is missing, true
//	notify    whether releases are announced and listened for, true
//	sslmode   as libpq has it, prefer
//
// What belongs here: making a connection of a URL. What does not: the lock
// (package sqllock).
package postgres

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/sqlurl"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/impl/sqllock/pgnotify"
)

func init() { lock.Register("postgres", open) }

func open(ctx context.Context, a lock.Address) (lock.Client, error) {
	settings := sqlurl.Parse(a.Params, dialect.Postgres())
	settings.Lock.Notify = a.Params.Bool("notify", true)
	db, err := connect(a)
	if err != nil {
		return nil, err
	}
	h, m, err := sqlurl.Open(ctx, db, settings)
	if err != nil {
		return nil, err
	}
	if !settings.Lock.Notify {
		return h, nil
	}
	listener := pgnotify.Listen(db, m, pgnotify.Config{Table: settings.Lock.Table})
	return handle.New(h, h.Close, handle.NoError(listener.Close)), nil
}
