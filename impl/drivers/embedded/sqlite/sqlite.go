// Package sqlite is the lock.Open driver for embedded:sqlite, a test database. Each Open creates a
// lock table in memory, which ends with Close. Import it for its side effect. The parameters are
// those of package drivers/sqlite.
package sqlite

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/sqlurl"
	"github.com/lockstep-sim/lockstep/impl/embedded/sqlite"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func init() { handle.Register("embedded:sqlite", open) }

func open(ctx context.Context, a lock.Address) (lock.Client, error) {
	var cfg sqlite.Config
	settings := sqlurl.Parse(a.Params, sqlite.DialectFor(cfg))
	if err := a.Params.Err(); err != nil {
		return nil, err
	}
	db, err := sqlite.Open(ctx, cfg)
	if err != nil {
		return nil, err
	}
	return sqlurl.Open(ctx, db.DB, settings, db.Close)
}
