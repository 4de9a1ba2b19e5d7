// Package mysql is the lock.Open driver for MySQL and MariaDB: it registers their URL schemes.
// Import it for its side effect.
//
//	mysql://[user:password@]host[:port]/database          a lock table (package sqllock)
//	mysql+session://[user:password@]host[:port]/database  a session lock (package sessionlock)
//
// The default port is 3306, and tcp(host:port) works too. Parameters of a lock table,
// besides those of package drivers:
//
//	ttl       length of a lease, 30s
//	renew     whether leases are renewed, true
//	timeout   see sqllock.Config.RequestTimeout
//	table     name of the table
//	create    whether to create a missing table, true; schema means the same
//	pool      most connections, 10
//
// Parameters of a session lock:
//
//	raw       whether keys reach the server without hashing, false
//	check     time between a holder's checks of its session, 1s
//	slice     time that one statement waits for the lock, 1s
//	timeout   limit of a request, 3s
//	pool      most connections, no limit; each holder and each waiter needs one
//
// Parameters of both:
//
//	tls       true, false, preferred, skip-verify or verify_ca; preferred, or true with
//	          a certificate file. ssl-mode and its values work too. Without a CA file,
//	          verify_ca also checks the server's name
//	socket    path of a Unix socket, which replaces the host
//
// allowCleartextPasswords and allowNativePasswords work as in go-sql-driver/mysql. The
// usual parameters for an application's own queries, such as parseTime and charset, are
// accepted and ignored. Connections always use autocommit.
package mysql

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/sqlurl"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

func init() {
	handle.Register("mysql", openTable)
	handle.Register("mysql+session", openSession)
}

func openTable(ctx context.Context, a lock.Address) (lock.Client, error) {
	settings := sqlurl.Parse(a.Params, dialect.MySQL())
	db, err := connect(a, sqlurl.PoolSize(a.Params))
	if err != nil {
		return nil, err
	}
	return sqlurl.Open(ctx, db, settings, db.Close)
}

func openSession(ctx context.Context, a lock.Address) (lock.Client, error) {
	cfg := sqlurl.ParseSession(a.Params, dialect.MySQL())
	db, err := connect(a, sqlurl.SessionPoolSize(a.Params))
	if err != nil {
		return nil, err
	}
	return sqlurl.OpenSession(ctx, db, cfg)
}
