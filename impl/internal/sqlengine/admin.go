package sqlengine

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Admin extends an Engine with the requests that belong to no lease. The engine's Server
// must have two tables, the first with the columns name, owner, token and expires_ms.
type Admin struct{ *Engine }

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
		return lock.State{}, a.keeper.Describe("inspect", key, err)
	}
	h.ID, h.Remaining = h.Owner, time.Duration(left)*time.Millisecond
	return lock.State{Holders: []lock.Holder{h}}, nil
}

// ReleaseWith ends the grant of owner through p, with the errors of lock.Releaser.
func (a Admin) ReleaseWith(ctx context.Context, p Protocol, key, owner string) error {
	if err := cmp.Or(CheckName("key", key), CheckName("owner", owner)); err != nil {
		return a.keeper.Describe("release", key, err)
	}
	return a.keeper.ReleaseAs(ctx, key, &request{a.Engine, p, LeaseSpec{Key: key, Owner: owner, ID: owner, TTL: a.cfg.TTL}})
}

// probes need the tables and the privileges of a lock, but touch no row.
var probes = []string{
	"SELECT 1 FROM {table}, {second} WHERE 1 = 0",
	"INSERT INTO {table} (name, owner, token, expires_ms) SELECT name, owner, token, expires_ms FROM {table} WHERE 1 = 0",
	"UPDATE {table} SET token = token WHERE 1 = 0",
}

// Ping checks the server's settings, and that the tables exist, use InnoDB on MySQL, and
// may be written.
func (a Admin) Ping(ctx context.Context) error {
	err := a.keeper.CheckServer(ctx)
	if err == nil {
		err = a.probe(ctx)
	}
	if err == nil {
		err = RequireInnoDB(ctx, a.cfg.Dialect, a.read, a.cfg.Server.Table.names...)
	}
	return lifecycle.Wrapf(err, "%s: check table %s", a.cfg.Name, dropQuotes(a.cfg.Server.Table.SQL()))
}

func (a Admin) probe(ctx context.Context) error {
	statements := probes
	if a.cfg.Dialect.Kind() == dialect.KindSQLite {
		statements = probes[:1] // it has no privileges, and even an empty write waits for other writers
	}
	for _, statement := range statements {
		if _, err := a.exec(ctx, statement); err != nil {
			return explainSyntax(a.cfg.Server.Table.Configured(), err)
		}
	}
	return nil
}

// Schema returns both tables with a statement for each. Its requests have the engine's time limit.
func (a Admin) Schema(statements []string) Schema {
	return Schema{
		Package: a.cfg.Name, Dialect: a.cfg.Dialect, Read: a.read, Exec: a.exec,
		Tables: a.cfg.Server.Table.names, Statements: statements,
	}
}

// Create runs [Schema.Create], and then checks the server's settings.
func (a Admin) Create(ctx context.Context, s Schema) error {
	if err := a.cfg.Server.Table.Describe(s).Create(ctx); err != nil {
		return err
	}
	a.keeper.Reached()
	return lifecycle.Wrapf(a.keeper.CheckServer(ctx), "%s", a.cfg.Name)
}

func (a Admin) exec(ctx context.Context, statement string, args ...any) (int64, error) {
	return a.Do(ctx, func(ctx context.Context) (int64, error) {
		_, err := Pool{a.cfg.Server.DB}.Exec(ctx, a.rewrite(statement), args...)
		return 0, err
	})
}

func (a Admin) read(ctx context.Context, query string, args []any, dest ...any) error {
	_, err := a.Do(ctx, func(ctx context.Context) (int64, error) {
		return 0, Pool{a.cfg.Server.DB}.One(ctx, a.rewrite(query), args, dest...)
	})
	return err
}

func (a Admin) rewrite(statement string) string {
	t := a.cfg.Server.Table
	second := Qualify(t.current().schema, t.names[1])
	return a.cfg.Dialect.Rewrite(statement, map[string]string{"table": t.SQL(), "second": second})
}
