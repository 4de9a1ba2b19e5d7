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
// Among several hosts the driver uses the one that accepts writes, and looks for it
// again after a failover. Open fails if there are only standbys.
//
// A pooler such as PgBouncer is detected, and the lock table works in transaction
// mode. Behind a pooler waiters only poll; in session mode, write notify=true to
// make them listen too.
package postgres

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/sqlurl"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/impl/sqllock/pgnotify"
)

func init() { handle.Register("postgres", open) }

func open(ctx context.Context, a lock.Address) (lock.Client, error) {
	settings := sqlurl.Parse(a.Params, dialect.Postgres())
	settings.Lock.Notify = a.Params.Bool("notify", true)
	c, err := newConnector(a)
	if err != nil {
		return nil, err
	}
	db := sqlurl.Pool(c, a)
	m, err := sqlurl.Mutex(ctx, db, settings)
	if err != nil {
		return nil, err
	}
	// In transaction mode a pooler hands the listening session to other clients.
	if listen := a.Params.Bool("notify", !c.pooled.Load()); !listen {
		return handle.New(m, db.Close), nil
	}
	listener := pgnotify.ListenOnDemand(db, m, pgnotify.Config{Table: settings.Lock.Table})
	return handle.New(m, db.Close, handle.NoError(listener.Close)), nil
}
