// Package sqlurl builds pools, lock tables and session locks from the parameters of a URL.
package sqlurl

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"strconv"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Settings contains the parameters of a lock table.
type Settings struct {
	Lock sqllock.Config
	// Create means that missing tables are created.
	Create bool
}

// SchemaName returns the parameter schema if it is neither true nor false. Prisma's URLs
// name a PostgreSQL schema with it.
func SchemaName(p *lock.Params) string {
	name := p.String("schema", "")
	if _, err := strconv.ParseBool(name); err == nil {
		return ""
	}
	return name
}

// Parse reads accept, ttl, renew, timeout, table, create and schema. The caller checks p.Err.
func Parse(p *lock.Params, d dialect.Dialect) Settings {
	namesSchema := d.Kind() == dialect.KindPostgres && SchemaName(p) != ""
	allowed := namesSchema || p.Bool("schema", true)
	return Settings{
		Lock: sqllock.Config{
			Dialect:        d,
			Accept:         p.Accept(),
			TTL:            p.Duration("ttl", 0),
			NoRenew:        !p.Bool("renew", true),
			RequestTimeout: p.Duration("timeout", 0),
			Table:          p.String("table", ""),
		},
		Create: p.Bool("create", true) && allowed,
	}
}

// Open returns a client for the lock table in db, which calls closeDB when it closes or fails.
func Open(ctx context.Context, db *sql.DB, s Settings, closeDB func() error) (lock.Client, error) {
	m, err := Mutex(ctx, db, s)
	if err != nil {
		return handle.Fail(err, closeDB)
	}
	return handle.New(m, closeDB), nil
}

// Mutex returns a mutex whose table is ready for use.
func Mutex(ctx context.Context, db *sql.DB, s Settings) (*sqllock.Mutex, error) {
	m, err := sqllock.New(db, s.Lock)
	if err == nil {
		err = db.PingContext(ctx)
	}
	if err == nil {
		err = prepare(ctx, m, s)
	}
	if err != nil {
		return nil, err
	}
	return m, nil
}

// prepare creates the tables only if the server says that one is missing.
func prepare(ctx context.Context, m *sqllock.Mutex, s Settings) error {
	unusable := m.Ping(ctx)
	if !s.Create || !sqlengine.NoTable(unusable) {
		return unusable
	}
	if err := m.CreateSchema(ctx); errors.Is(err, lock.ErrUnsafeServer) {
		return err
	} else if err != nil {
		return fmt.Errorf("%w; %w", unusable, err)
	}
	return m.Ping(ctx)
}
