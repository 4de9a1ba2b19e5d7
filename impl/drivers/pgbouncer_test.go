package drivers_test

import (
	"context"
	"errors"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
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

func TestTables_pgbouncer(t *testing.T) {
	cases := map[string]func(shop){
		"schema beside another table": func(s shop) {
			s.install("public")
			s.wantUnsafe(s.pooler().DSN()+"&schema=shop", "write table=public.lockstep_locks")
		},
		"a table where the dropped path leads": func(s shop) {
			s.install("public")
			pooled := s.pooler(dropsPath).DSN()
			s.wantUnsafe(pooled+"&schema=shop", "write table=public.lockstep_locks")
			s.wantTablesIn("public")
			s.wantOneLock(pooled+"&schema=public", s.url("postgres"))
			s.wantUnsafe(pooled+"&table=shop.lockstep_locks", "write table=public.lockstep_locks")
			s.install("shop")
			s.wantOneLock(pooled+"&schema=shop", s.url("postgres")+"&table=shop.lockstep_locks")
			s.wantOneLock(pooled+"&search_path=public", s.url("postgres")+"&schema=public")
			s.wantUnsafe(pooled, migration)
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
			pooled := s.pooler("default_pool_size = 1").DSN()
			a, b := useLock(s, pooled), useLock(s, s.url("postgres"))
			s.install("shop")
			_, err := dialSQL(s.T, "postgres", pooled).Exec("SET search_path = shop")
			must(s.T, err)
			s.wantExclusion(a, b)
		},
		"rotated password": func(s shop) {
			users, err := os.CreateTemp("", "lockstep-users-") // not in TempDir, which the pooler's user cannot enter
			must(s.T, err)
			defer os.Remove(users.Name())
			must(s.T, errors.Join(users.Chmod(0o644), users.Close()))
			must(s.T, os.WriteFile(users.Name(), []byte(`"postgres" "first"`), 0o644))
			pooler := s.pooler("auth_type = md5", "auth_file = "+users.Name())
			table := useLock(s, pooler.DSN()+"&password=first")
			session, err := sqltest.Open(s, sessionURL(pooler.DSN())+"&password=first")
			must(s.T, err)
			must(s.T, os.WriteFile(users.Name(), []byte(`"postgres" "second"`), 0o644))
			pooler.Restart(s)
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
					s.exec(emptyShop)
				}
				_, err := sqltest.Open(s, sessionURL(pooled)+"&schema=public&pgbouncer=true")
				must(s.T, err)
			}
		}
	}
	inShop(t, cases)
}

// A holder behind the pooler loses its lease in the outage, and a waiter outlasts it.
func TestDeployment_pgbouncer(t *testing.T) {
	sweep.Only(t)
	faults := map[string]func(shop, *realserver.PgBouncerServer) (heal func()){
		"killed pooler": func(s shop, p *realserver.PgBouncerServer) func() {
			p.Kill()
			return func() { p.Restart(s) }
		},
		"killed server": func(s shop, _ *realserver.PgBouncerServer) func() {
			s.server.Kill()
			return func() { s.server.Restart(s) }
		},
		"frozen pooler": func(s shop, p *realserver.PgBouncerServer) func() { return p.Freeze(s) },
		"frozen server": func(s shop, _ *realserver.PgBouncerServer) func() { return s.server.Freeze(s) },
	}
	cases := map[string]func(shop){}
	for _, mode := range poolModes {
		for name, strike := range faults {
			cases[name+" in "+mode+" mode"] = func(s shop) {
				pooler := s.pooler("pool_mode = "+mode, "server_login_retry = 1")
				const params = "&schema=shop&dial=1m"
				urls := []string{pooler.DSN() + params + "&ttl=4s"}
				if mode != "statement" {
					urls = append(urls, sessionURL(pooler.DSN())+params)
				}
				var contests []contest
				for _, url := range urls {
					contests = append(contests, s.contest(url))
				}
				heal := strike(s, pooler)
				if strings.HasSuffix(name, "pooler") {
					s.takeOver(contests[0].lease, s.url("postgres")+params)
				}
				for _, c := range contests {
					select {
					case <-c.lease.Done():
					case <-time.After(time.Minute):
						s.Error("the holder has not noticed the outage")
					}
				}
				heal()
				for _, c := range contests {
					next, err := c.waiter()
					must(s.T, err)
					s.wantLaterToken(c.lease, next)
					must(s.T, next.Release(s.Context()))
				}
			}
		}
	}
	inShop(t, cases)
}

// A contest is a holder and a waiter for the key "contested".
type contest struct {
	lease  lock.Lease
	waiter func() (lock.Lease, error)
}

func (s shop) contest(url string) contest {
	lease, err := open(s.T, url).Acquire(s.Context(), "contested")
	must(s.T, err)
	return contest{lease, sqltest.Wait(s, open(s.T, url), "contested")}
}

// takeOver checks that a client of url gets the lock only after the old lease has ended.
func (s shop) takeOver(old lock.Lease, url string) {
	next, err := open(s.T, url).Acquire(s.Context(), old.Key())
	must(s.T, err)
	if old.Err() == nil {
		s.Error("two holders")
	}
	s.wantLaterToken(old, next)
	must(s.T, next.Release(s.Context()))
}

func (s shop) wantLaterToken(old, next lock.Lease) {
	s.Helper()
	before, _ := old.Token()
	if after, hasToken := next.Token(); hasToken && after <= before {
		s.Errorf("token %d follows %d", after, before)
	}
}
