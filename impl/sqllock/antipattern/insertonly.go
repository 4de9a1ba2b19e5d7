package antipattern

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/impl/sqllock/internal/table"
)

// InsertOnly locks by inserting a row and unlocks by deleting it. The unique index lets
// only one insert win, but the lock of a dead holder never expires.
type InsertOnly struct{ *sqlengine.Engine }

// forever serves as the TTL, which the engine requires.
const forever = 100 * 365 * 24 * time.Hour

// NewInsertOnly returns an InsertOnly. It ignores the settings for TTL and renewal.
func NewInsertOnly(db *sql.DB, cfg sqllock.Config) (*InsertOnly, error) {
	cfg.TTL, cfg.NoRenew, cfg.RenewEvery = forever, true, 0
	return newLock[InsertOnly](db, cfg, func(p table.Protocol) sqlengine.Protocol { return insertOnly{p} })
}

// Acquire implements lock.Locker.
func (l *InsertOnly) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return lifecycle.WithoutDeadline(l.Engine.Acquire(ctx, key, opts...))
}

// TryAcquire implements lock.Locker.
func (l *InsertOnly) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return lifecycle.WithoutDeadline(l.Engine.TryAcquire(ctx, key, opts...))
}

type insertOnly struct{ table.Protocol }

// Grant implements sqlengine.Protocol.
func (p insertOnly) Grant(ctx context.Context, spec sqlengine.LeaseSpec) (lock.Token, bool, error) {
	_, err := p.Exec(p.Rewrite(
		"INSERT INTO {table} (name, owner, token, expires_ms) VALUES (?, ?, 1, ?)"), spec.Key, spec.Owner, forever.Milliseconds())(ctx)
	if p.Dialect.Class(err) == dialect.Duplicate {
		return 0, false, nil
	}
	return 1, err == nil, err
}

// Renew implements sqlengine.Protocol. Nothing calls it.
func (p insertOnly) Renew(context.Context, sqlengine.LeaseSpec) (bool, error) {
	return false, fmt.Errorf("antipattern: %w: a row without an expiry cannot be renewed", lock.ErrInvalid)
}

// Release implements sqlengine.Protocol.
func (p insertOnly) Release(ctx context.Context, spec sqlengine.LeaseSpec) (bool, error) {
	changed, err := p.Exec(p.Rewrite(
		"DELETE FROM {table} WHERE name = ? AND owner = ?"), spec.Key, spec.Owner)(ctx)
	return changed > 0, err
}
