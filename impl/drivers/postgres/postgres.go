// Package postgres is the lock.Open driver for PostgreSQL: it registers that database's URL
// schemes. Import it for its side effect.
//
//	postgres://[user:password@]host[:port][,host…]/database          a lock table (package sqllock)
//	postgres+session://[user:password@]host[:port][,host…]/database  a session lock (package sessionlock)
//
// Both may be spelt postgresql. The default port is 5432. Parameters of a lock table,
// besides those of package drivers:
//
//	ttl       length of a lease, 30s
//	renew     whether leases are renewed, true
//	timeout   see sqllock.Config.RequestTimeout
//	table     name of the table
//	create    whether to create a missing table, true
//	schema    the schema of the table, as in Prisma's URLs; true and false, also
//	          spelt t, T, 1, f, F or 0, mean the same as for create
//	notify    whether to use LISTEN and NOTIFY for releases, true
//	pool      most connections, 10; listening takes one more
//
// Parameters of a session lock:
//
//	raw       whether keys reach the server without hashing, false
//	check     time between a holder's checks of its session, 1s
//	slice     time that one statement waits for the lock, 1s
//	timeout   limit of a request, 3s
//	pool      most connections, no limit; each holder and each waiter needs one
//
// Both take libpq's and pgx's parameters and environment variables, such as sslmode,
// application_name, options, search_path, and host for a Unix socket. sslmode is prefer, or
// verify-full with a certificate file or ssl=true. The usual parameters for an application's own
// queries, such as statement_timeout and pool_max_conns, are accepted and ignored. A password
// inside options is refused, because the server would quote it.
//
// Every statement of a lock table names its schema: that of table or schema, or else the one in
// which Open finds the table. If another schema has a table of that name, Open returns
// lock.ErrUnsafeServer, unless the URL names its schema and its table exists already. It also does
// if schema and search_path disagree, or if a pooler has dropped the search_path that the URL
// asks for. See "Which table on PostgreSQL?" in docs/production.md.
//
// Among several hosts the driver uses the one that accepts writes, and looks for it
// again after a failover. With only standbys, Open returns lock.ErrUnsafeServer.
//
// A pooler such as PgBouncer is detected, and the lock table works in transaction
// mode. Behind a pooler waiters only poll; in session mode, write notify=true to
// make them listen too.
package postgres

import (
	"cmp"
	"context"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/sqlurl"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/impl/sqllock/pgnotify"
)

func init() {
	for _, scheme := range []string{"postgres", "postgresql"} {
		handle.Register(scheme, openTable)
		handle.Register(scheme+"+session", openSession)
	}
}

func openTable(ctx context.Context, a lock.Address) (lock.Client, error) {
	settings := sqlurl.Parse(a.Params, dialect.Postgres())
	settings.Lock.Table = cmp.Or(settings.Lock.Table, sqllock.DefaultTable)
	settings.Lock.Notify = a.Params.Bool("notify", true)
	size := sqlurl.PoolSize(a.Params)
	c, err := newConnector(a)
	if err != nil {
		return nil, err
	}
	db := sqlurl.Pool(c, a, size)
	settings.Lock.Table, err = c.qualify(ctx, db, settings.Lock.Table, sqlurl.SchemaName(a.Params))
	if err != nil {
		return handle.Fail(markUnsafe(err), db.Close)
	}
	m, err := sqlurl.Mutex(ctx, db, settings)
	if err != nil {
		return handle.Fail(markUnsafe(err), db.Close)
	}
	// In transaction mode a pooler hands the listening session to other clients.
	if listen := a.Params.Bool("notify", !c.pooled.Load()); !listen {
		return handle.New(m, db.Close), nil
	}
	listening := sqlurl.Pool(c, a, 1) // the listener keeps its connection, which must not starve the lock
	listener := pgnotify.ListenOnDemand(listening, m, pgnotify.Config{Table: settings.Lock.Table})
	return handle.New(m, db.Close, listening.Close, handle.NoError(listener.Close)), nil
}

func openSession(ctx context.Context, a lock.Address) (lock.Client, error) {
	cfg := sqlurl.ParseSession(a.Params, dialect.Postgres())
	size := sqlurl.SessionPoolSize(a.Params)
	c, err := newConnector(a)
	if err != nil {
		return nil, err
	}
	db := sqlurl.Pool(c, a, size)
	if err := db.PingContext(ctx); err != nil {
		return handle.Fail(markUnsafe(err), db.Close)
	}
	// The login shows a pooler but not its mode, so assume that it shares sessions.
	cfg.InTransaction = c.pooled.Load()
	client, err := sqlurl.OpenSession(ctx, db, cfg)
	if err != nil {
		return nil, err
	}
	return handle.ShareDatabase(client, db, sqlurl.SchemaName(a.Params)), nil
}
