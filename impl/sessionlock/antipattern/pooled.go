// Package antipattern is wrong on purpose: it shows how a connection pool breaks the session locks
// of a database. Do not import or copy it.
package antipattern

import (
	"context"
	"database/sql"

	"github.com/lockstep-sim/lockstep/impl/sessionlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Pooled sends lock and unlock through the pool instead of one pinned connection.
// It passes every test that uses a single connection. Under load the unlock runs in
// another session and frees nothing, while any caller that draws the first
// connection is granted the lock again.
type Pooled struct {
	DB *sql.DB
	// Dialect is dialect.Postgres() or dialect.MySQL().
	Dialect dialect.Dialect
}

// TryLock reports whether some session of the pool got the lock.
func (p Pooled) TryLock(ctx context.Context, key string) (granted bool, err error) {
	query, arg := p.choose(key, "SELECT pg_try_advisory_lock($1)", "SELECT GET_LOCK(?, 0)")
	// The mistake: the connection returns to the pool with the lock.
	err = p.DB.QueryRowContext(ctx, query, arg).Scan(&granted)
	return granted, err
}

// Unlock unlocks in whichever session the pool offers. In the wrong session the
// server returns false, not an error.
func (p Pooled) Unlock(ctx context.Context, key string) error {
	query, arg := p.choose(key, "SELECT pg_advisory_unlock($1)", "SELECT RELEASE_LOCK(?)")
	_, err := p.DB.ExecContext(ctx, query, arg)
	return err
}

func (p Pooled) choose(key, postgres, mysql string) (query string, arg any) {
	if p.Dialect.Kind() == dialect.KindPostgres {
		return postgres, sessionlock.AdvisoryKey(key)
	}
	return mysql, sessionlock.LockName(key)
}
