package drivers_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

var poolModes = []string{"session", "transaction", "statement"}

// dropsPath makes PgBouncer accept and drop a search_path. By default it refuses the login.
const dropsPath = "ignore_startup_parameters = search_path, options"

func (s shop) pooler(settings ...string) *realserver.PgBouncerServer {
	return realserver.PgBouncer(s.T, s.server, settings...)
}

func sessionURL(url string) string { return strings.Replace(url, "://", "+session://", 1) }

// wantFinal checks that Acquire gives up by itself, with the pooler's reason.
func (s shop) wantFinal(l lock.Locker, reason string) {
	s.Helper()
	ctx, cancel := context.WithTimeout(s.Context(), 10*time.Second)
	defer cancel()
	_, err := l.Acquire(ctx, "refused")
	if err == nil || ctx.Err() != nil || !strings.Contains(err.Error(), reason) {
		s.Errorf("Acquire = %v, want %q at once", err, reason)
	}
}

func TestOpen_pgbouncer(t *testing.T) {
	cases := map[string]func(shop){
		"schema beside another table": func(s shop) {
			s.install("public")
			s.wantOneLock(s.pooler().DSN()+"&schema=shop", s.url("postgres")+"&schema=shop")
		},
		"the table of earlier releases": func(s shop) {
			s.install("public")
			pooled := s.pooler(dropsPath).DSN()
			s.wantUnsafe(pooled+"&schema=shop", migration)
			s.wantTablesIn("public")
			s.wantOneLock(pooled+"&schema=public", s.url("postgres"))
			s.wantOneLock(pooled+"&table=shop.lockstep_locks", s.url("postgres")+"&schema=shop")
			s.wantUnsafe(pooled+"&schema=shop", migration)
			s.migrate("public", "shop")
			s.wantOneLock(pooled+"&schema=shop", s.url("postgres")+"&schema=shop")
		},
		"dropped search_path": func(s shop) {
			pooled := s.pooler(dropsPath).DSN()
			for _, path := range []string{
				"search_path=shop", "currentSchema=shop", "search_path=shop&schema=public",
				"options=-c%20search_path%3Dshop", "options=-csearch_path%3Dpublic%20--search-path%3Dshop,public",
			} {
				s.wantUnsafe(pooled+"&"+path, "dropped search_path=shop")
			}
			s.wantTablesIn("")
			s.wantOneLock(pooled+"&search_path=public", s.url("postgres"))
			sqltest.Refused(s, s.pooler().DSN()+"&search_path=shop", "unsupported startup parameter")
		},
		"another client sets search_path": func(s shop) {
			s.install("shop")
			pooled := s.pooler("default_pool_size = 1").DSN()
			a, b := sqltest.Use(s, pooled), sqltest.Use(s, s.url("postgres"))
			_, err := dialSQL(s.T, "postgres", pooled).Exec("SET search_path = shop")
			must(s.T, err)
			s.wantExclusion(a, b)
		},
		"rotated password": func(s shop) {
			pooler := s.pooler("auth_type = md5")
			pooler.SetPassword(s, "first")
			table := sqltest.Use(s, pooler.DSN()+"&password=first")
			session, err := sqltest.Open(s, sessionURL(pooler.DSN())+"&password=first")
			must(s.T, err)
			pooler.SetPassword(s, "second")
			s.wantFinal(table, "authentication failed")
			s.wantFinal(session, "authentication failed")
		},
		"transactions in statement mode": func(s shop) {
			pooled := s.pooler("pool_mode = statement").DSN()
			session, err := sqltest.Open(s, sessionURL(pooled))
			must(s.T, err)
			db := dialSQL(s.T, "postgres", pooled+"&default_query_exec_mode=exec")
			row, err := rowlock.NewMutex(db, rowlock.MutexConfig{Dialect: dialect.Postgres()})
			must(s.T, err)
			record, err := rowlock.NewRecord(db, rowlock.RecordConfig{Dialect: dialect.Postgres()})
			must(s.T, errors.Join(err, row.CreateSchema(s.Context()), record.CreateSchema(s.Context())))
			for _, l := range []lock.Locker{session, row, record} {
				s.wantFinal(l, "statement pooling mode")
			}
		},
	}
	for _, mode := range poolModes {
		cases["schema in "+mode+" mode"] = func(s shop) {
			for _, setting := range []string{"", dropsPath} {
				pooled := s.pooler("pool_mode = "+mode, setting).DSN()
				for _, schema := range []string{"shop", oddSchemaInURL, "public"} {
					s.wantOneLock(pooled+"&pgbouncer=true&schema="+schema, s.url("postgres")+"&schema="+schema)
				}
				s.exec(emptyShop)
				_, err := sqltest.Open(s, sessionURL(pooled)+"&schema=public&pgbouncer=true")
				must(s.T, err)
			}
		}
	}
	inShop(t, cases)
}
