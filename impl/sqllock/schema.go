package sqllock

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/sqllock/internal/table"
)

// Schema returns the statements that CreateSchema runs, for use in your own migrations. A
// bad table name is lock.ErrInvalid.
func Schema(cfg Config) ([]string, error) {
	name, err := sqlengine.TableName("sqllock", cfg.Dialect, cfg.Table, DefaultTable)
	if err != nil {
		return nil, err
	}
	return table.Schema(cfg.Dialect, name), nil
}

// CreateSchema creates the missing tables, and checks the server's settings as
// [Mutex.Ping] does. Several processes may call it at once. A table name that is a
// reserved word, or an existing MySQL table that is not InnoDB, is lock.ErrInvalid.
// On PostgreSQL, a table of this name in another schema is lock.ErrUnsafeServer; see [Config.Table].
func (m *Mutex) CreateSchema(ctx context.Context) error {
	statements := table.Schema(m.protocol.Dialect, m.protocol.Table.Configured())
	return m.engine.Create(ctx, m.engine.Schema(statements))
}

// Ping checks that the tables exist and that the user may write locks; on MySQL a
// table that is not InnoDB is lock.ErrInvalid. It changes nothing. Call it at
// start-up if your own migrations create the tables.
//
// A setting that can give two holders or repeat a token is lock.ErrUnsafeServer, as with a
// replica, fsync=off or MySQL's autocommit off. See [Config.Accept].
func (m *Mutex) Ping(ctx context.Context) error { return m.engine.Ping(ctx) }
