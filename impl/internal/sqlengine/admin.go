package sqlengine

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Admin sends the requests that belong to no lease.
type Admin struct {
	Engine *Engine
	Pool   Pool
	// Table has the columns name, owner, token and expires_ms. Side is the lock's
	// second table.
	Table, Side string
}

// Inspect implements lock.Inspector.
func (a Admin) Inspect(ctx context.Context, key string) (lock.State, error) {
	h := lock.Holder{HasToken: true, HasRemaining: true}
	var left int64
	err := CheckName("key", key)
	if err == nil {
		err = a.read(ctx, "SELECT owner, token, expires_ms - {now} FROM {table} WHERE name = ? AND owner <> ''",
			[]any{key}, &h.Owner, &h.Token, &left)
	}
	switch {
	case errors.Is(err, sql.ErrNoRows), err == nil && left < 0:
		return lock.State{}, nil
	case err != nil:
		return lock.State{}, a.Engine.keeper.Describe("inspect", key, err)
	}
	h.ID, h.Remaining = h.Owner, time.Duration(left)*time.Millisecond
	return lock.State{Holders: []lock.Holder{h}}, nil
}

// Release ends the grant of owner through p, with the errors of lock.Releaser.
func (a Admin) Release(ctx context.Context, p Protocol, key, owner string) error {
	return a.Engine.releaseAs(ctx, p, key, owner)
}

// probes need the tables and the rights of a lock, but touch no row.
var probes = []string{
	"SELECT 1 FROM {table}, {side} WHERE 1 = 0",
	"INSERT INTO {table} (name, owner, token, expires_ms) SELECT name, owner, token, expires_ms FROM {table} WHERE 1 = 0",
	"UPDATE {table} SET token = token WHERE 1 = 0",
}

// Ping checks the server's settings, and that the tables exist, have a fit engine,
// and may be used.
func (a Admin) Ping(ctx context.Context) error {
	err := a.CheckServer(ctx)
	if err == nil {
		err = a.probe(ctx)
	}
	if err == nil {
		err = a.RequireInnoDB(ctx)
	}
	if err != nil {
		return fmt.Errorf("%s: check table %s: %w", a.Engine.cfg.Name, a.Table, err)
	}
	return nil
}

func (a Admin) probe(ctx context.Context) error {
	statements := probes
	if a.Engine.cfg.Dialect.Kind() == dialect.KindSQLite {
		statements = probes[:1] // it has no rights, and even an empty write waits for other writers
	}
	for _, statement := range statements {
		_, err := a.Engine.Do(ctx, func(ctx context.Context) (int64, error) {
			_, err := a.Pool.Exec(ctx, a.rewrite(statement))
			return 0, err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// CheckServer applies the rules of servercheck.go, unless they have passed before.
func (a Admin) CheckServer(ctx context.Context) error { return a.Engine.keeper.CheckServer(ctx) }

// Reached records that the database has answered a request sent past the engine.
func (a Admin) Reached() { a.Engine.keeper.Reached() }

// RequireInnoDB applies [RequireInnoDB] to both tables.
func (a Admin) RequireInnoDB(ctx context.Context) error {
	return RequireInnoDB(ctx, a.Engine.cfg.Dialect, a.read, a.Table, a.Side)
}

func (a Admin) read(ctx context.Context, query string, args []any, dest ...any) error {
	_, err := a.Engine.Do(ctx, func(ctx context.Context) (int64, error) {
		return 0, a.Pool.One(ctx, a.rewrite(query), args, dest...)
	})
	return err
}

func (a Admin) rewrite(statement string) string {
	return a.Engine.cfg.Dialect.Rewrite(statement, map[string]string{"table": a.Table, "side": a.Side})
}
