package drivers_test

import (
	"context"
	"database/sql"
	"errors"
	"runtime"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/fencing/sqlfencing"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

func (s shop) idempotency(db *sql.DB, table string) *sqlfencing.Idempotency {
	rows, err := rowlock.New(db, rowlock.Config{Dialect: dialect.Postgres()})
	must(s.T, err)
	return sqlfencing.NewIdempotency(rows, table)
}

// wantRun is wantWork after a CreateSchema.
func (s shop) wantRun(requests *sqlfencing.Idempotency, want bool) {
	s.Helper()
	must(s.T, requests.CreateSchema(s.Context()))
	s.wantWork(requests, want)
}

// wantWork sends the same request each time, and checks whether its work runs.
func (s shop) wantWork(requests *sqlfencing.Idempotency, want bool) {
	s.Helper()
	_, replayed, err := requests.Do(s.Context(), "pay", func(context.Context, *rowlock.Tx) (string, error) { return "paid", nil })
	must(s.T, err)
	if replayed == want {
		s.Errorf("the request has run: %v, want %v", !replayed, want)
	}
}

func (s shop) wantAdvice(err error, advice string) {
	s.Helper()
	if !errors.Is(err, lock.ErrUnsafeServer) || !strings.Contains(err.Error(), advice) {
		s.Errorf("got %v, want ErrUnsafeServer with %q", err, advice)
	}
}

func TestTables_ofData(t *testing.T) {
	as := func(s shop, url string) *sql.DB { return dialSQL(s.T, "postgres", url) }
	inShop(t, map[string]func(shop){
		"two roles with different paths": func(s shop) {
			s.exec("ALTER ROLE app SET search_path = shop")
			s.wantRun(s.idempotency(s.admin, "requests"), true)
			app := as(s, s.url("app"))
			s.wantAdvice(s.idempotency(app, "requests").CreateSchema(s.Context()), "to share it, name the table public.requests")
			s.wantTablesIn("public")
			s.exec("GRANT ALL ON requests TO app")
			s.wantRun(s.idempotency(app, "public.requests"), false)
		},
		"another application's table of that name": func(s shop) {
			s.exec("CREATE TABLE shop.requests (id int, result text)")
			s.wantRun(s.idempotency(s.admin, "requests"), true)
			s.wantTablesIn("public shop")
		},
		"the caller names the schema": func(s shop) {
			s.wantRun(s.idempotency(s.admin, "requests"), true)
			s.wantRun(s.idempotency(s.admin, "shop.requests"), true)
			s.wantRun(s.idempotency(as(s, s.url("app")+"&search_path=locks"), "requests"), true)
			s.wantTablesIn("locks public shop")
		},
		"tenants share a pool and set their path": func(s shop) {
			pool := as(s, s.url("postgres"))
			pool.SetMaxOpenConns(1)
			requests := s.idempotency(pool, "requests")
			enter := func(tenant string) {
				_, err := pool.Exec("SET search_path = " + tenant)
				must(s.T, err)
			}
			enter("shop")
			s.wantRun(requests, true)
			enter("locks")
			s.wantAdvice(requests.CreateSchema(s.Context()), "shop.requests")
			for tenant, isNew := range map[string]bool{"shop": false, "locks": true} {
				enter(tenant)
				must(s.T, s.idempotency(pool, tenant+".requests").CreateSchema(s.Context())) // the upgrade step
				s.wantWork(requests, isNew)
			}
		},
		"two roles have a table each": func(s shop) {
			s.exec("ALTER ROLE app SET search_path = shop")
			for schema, db := range map[string]*sql.DB{"public": s.admin, "shop": as(s, s.url("app"))} {
				s.wantRun(s.idempotency(db, schema+".requests"), true)
			}
			s.wantAdvice(s.idempotency(s.admin, "requests").CreateSchema(s.Context()), migration)
			s.wantAdvice(s.idempotency(as(s, s.url("app")), "requests").CreateSchema(s.Context()), "name the table shop.requests")
		},
		"a transaction for each test": func(s shop) {
			for _, schema := range []string{"shop", "locks"} {
				db := as(s, s.url("app")+"&options=--lock_timeout%3D20s&search_path="+schema)
				tx, err := db.BeginTx(s.Context(), &sql.TxOptions{Isolation: sql.LevelRepeatableRead})
				must(s.T, err)
				defer tx.Rollback()
				must(s.T, sqlfencing.NewResource(sqlfencing.On(tx, dialect.Postgres()), "reports").CreateSchema(s.Context()))
			}
		},
		"a reserved word": func(s shop) {
			if err := s.idempotency(s.admin, "order").CreateSchema(s.Context()); !errors.Is(err, lock.ErrInvalid) {
				s.Errorf("got %v, want ErrInvalid", err)
			}
		},
		"release 12 is creating a table": func(s shop) {
			tx, err := s.admin.Begin()
			must(s.T, err)
			defer tx.Rollback()
			_, err = tx.Exec("SELECT pg_advisory_xact_lock(x'6c6f636b73746570'::bigint); CREATE TABLE job.requests (request text, result text)")
			must(s.T, err)
			requests, result := s.idempotency(as(s, s.url("app")), "requests"), make(chan error, 1)
			go func() { result <- requests.CreateSchema(s.Context()) }()
			for len(result)+number(s.T, s.admin, "SELECT count(*) FROM pg_locks WHERE NOT granted") == 0 {
				runtime.Gosched()
			}
			must(s.T, tx.Commit())
			s.wantAdvice(<-result, "job.requests")
		},
		"an old snapshot": func(s shop) {
			tx, err := as(s, s.url("app")+"&search_path=app,shop").BeginTx(s.Context(), &sql.TxOptions{Isolation: sql.LevelRepeatableRead})
			must(s.T, err)
			defer tx.Rollback()
			_, err = tx.Exec("SELECT 1")
			must(s.T, err)
			must(s.T, sqlfencing.NewResource(sqlfencing.On(s.admin, dialect.Postgres()), "reports").CreateSchema(s.Context()))
			err = sqlfencing.NewResource(sqlfencing.On(tx, dialect.Postgres()), "reports").CreateSchema(s.Context())
			if !errors.Is(err, lock.ErrInvalid) || !strings.Contains(err.Error(), "READ COMMITTED") {
				s.Errorf("got %v, want ErrInvalid with the level", err)
			}
		},
		"an open transaction blocks no other table": func(s shop) {
			tx, err := s.admin.Begin()
			must(s.T, err)
			defer tx.Rollback()
			must(s.T, sqlfencing.NewResource(sqlfencing.On(tx, dialect.Postgres()), "reports").CreateSchema(s.Context()))
			patient := s.url("postgres") + "&options=--lock_timeout%3D20s"
			s.wantRun(s.idempotency(as(s, patient), "requests"), true)
			useLock(s, patient)
		},
		"a hidden catalogue": func(s shop) {
			defer s.exec("GRANT SELECT ON pg_namespace TO PUBLIC")
			s.exec("REVOKE SELECT ON pg_namespace FROM PUBLIC")
			app := as(s, s.url("app"))
			s.wantAdvice(s.idempotency(app, "requests").CreateSchema(s.Context()), "SCHEMA.requests")
			s.wantRun(s.idempotency(app, "app.requests"), true)
			s.wantAdvice(s.idempotency(app, "requests").CreateSchema(s.Context()), "name the table app.requests")
		},
	})
}
