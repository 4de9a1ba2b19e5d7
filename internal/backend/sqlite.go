package backend

import (
	"context"
	"database/sql"
	"time"

	"github.com/lockstep-sim/lockstep/impl/embedded/sqlite"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
)

func startSQLite(ctx context.Context, b *Backend, ttl time.Duration) error {
	connector, err := sqlite.NewConnector(sqlite.Config{})
	if err != nil {
		return err
	}
	// A database in memory ends with its last connection, so this pool keeps an idle one.
	keeper := sql.OpenDB(connector)
	b.onClose(keeper.Close)
	if err := keeper.PingContext(ctx); err != nil {
		return err
	}
	counted := countedConnector{connector, &b.meter}
	b.Connect = func(ctx context.Context) (lock.Locker, error) {
		// A pool for each worker: they share the database and nothing else.
		db := sql.OpenDB(counted)
		b.onClose(db.Close)
		l, err := sqllock.New(db, sqllock.Config{Dialect: sqlite.DialectFor(sqlite.Config{}), TTL: ttl})
		if err != nil {
			return nil, err
		}
		return b.meter.countRenewals(l), l.CreateSchema(ctx)
	}
	return nil
}
