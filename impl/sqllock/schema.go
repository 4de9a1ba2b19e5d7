package sqllock

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/sqllock/internal/table"
)

// Schema is the data definition that CreateSchema carries out, for those who
// would rather have it in their own migrations. The error is that of [New].
func Schema(cfg Config) ([]string, error) {
	name, err := table.CheckName(cfg.Table)
	if err != nil {
		return nil, err
	}
	return table.NewStatements(cfg.Dialect, name, false).Schema, nil
}

// CreateSchema creates the tables where they are missing. Several processes may
// do so at once. On MySQL an existing table that is not InnoDB is lock.ErrInvalid.
// It then checks the server's settings as [Mutex.Ping] does.
func (m *Mutex) CreateSchema(ctx context.Context) error {
	err := sqlengine.Create(ctx, func(ctx context.Context, statement string) error {
		_, err := m.engine.Do(ctx, m.protocol.Exec(statement))
		return err
	}, m.protocol.Statements.Schema...)
	if err == nil {
		err = m.admin.RequireInnoDB(ctx)
	}
	if err == nil {
		err = m.admin.CheckServer(ctx)
	}
	if err != nil {
		return fmt.Errorf("sqllock: %w", err)
	}
	return nil
}

// Ping checks that the tables exist and that the user may write locks; on MySQL a
// table that is not InnoDB is lock.ErrInvalid. It changes nothing. Call it at
// start-up if your own migrations create the tables.
//
// A standby, or a pool with MySQL's autocommit off, is lock.ErrUnsafeServer. Settings
// that may lose grants, such as fsync=off, give the first observed call a warning.
func (m *Mutex) Ping(ctx context.Context) error { return m.admin.Ping(ctx) }
