package drivers_test

import (
	"bytes"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"runtime"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/lock/lockslog"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/dev/compat"
)

var isolationLevels = []string{"read committed", "repeatable read", "serializable"}

func TestTables_whichTable(t *testing.T) {
	cases := map[string]func(shop){}
	for i, path := range compat.RolePaths {
		cases[path] = func(s shop) {
			s.exec("ALTER ROLE app SET default_transaction_isolation = '" + isolationLevels[i] + "'")
			s.exec("ALTER ROLE app SET search_path = " + path)
			for _, c := range compat.TableCases(path) {
				s.dropTables()
				for _, schema := range c.Existing {
					s.install(schema)
				}
				if got := s.openedTable(s.url("app") + c.Params); got != c.Want {
					s.Errorf("%q with tables in %q: got %s, want %s", c.Params, c.Existing, got, c.Want)
				}
				want := len(c.Existing)
				if c.Want != "refused" && !slices.Contains(c.Existing, c.Want) {
					want++
				}
				s.wantLockTables(want)
			}
		}
	}
	inShop(t, cases)
}

// wantLockTables checks the number of lock tables, and that each has its companion beside it.
func (s shop) wantLockTables(want int) {
	s.Helper()
	const from = " FROM pg_tables WHERE tablename LIKE 'lockstep_locks%'"
	tables, schemas := number(s.T, s.admin, "SELECT count(*)"+from), number(s.T, s.admin, "SELECT count(DISTINCT schemaname)"+from)
	if tables != 2*want || schemas != want {
		s.Errorf("%d tables in %d schemas, want a table and its companion in %d", tables, schemas, want)
	}
}

func TestTables_refusalSaysHowToShare(t *testing.T) {
	inShop(t, map[string]func(shop){"": func(s shop) {
		s.install("shop")
		for _, params := range []string{"", "&schema=public", "&table=public.lockstep_locks", "&search_path=public"} {
			_, err := sqltest.Open(s, s.url("app")+params)
			s.wantAdvice(err, "to share it, write table=shop.lockstep_locks")
			if _, after, _ := strings.Cut(fmt.Sprint(err), "to share it"); !strings.Contains(after, "accept=several-servers") {
				s.Errorf("the option does not come last: %v", err)
			}
		}
		s.wantOneLock(s.url("app")+"&table=shop.lockstep_locks", s.url("postgres")+"&schema=shop")
		s.wantUnsafe(s.url("app")+"&schema=locks&search_path=shop&accept=several-servers", "write table=shop.lockstep_locks")
		s.wantTablesIn("shop")
	}})
}

var shopSchemas = []string{"public", "app", "job", "shop", "locks"}

func (s shop) dropTables() {
	var tables []string
	for _, schema := range shopSchemas {
		tables = append(tables, schema+".lockstep_locks", schema+".lockstep_locks_floor")
	}
	s.exec("DROP TABLE IF EXISTS " + strings.Join(tables, ", "))
}

// openedTable takes a lock, and returns the schema of its row, or "refused".
func (s shop) openedTable(url string) (got string) {
	c, err := sqltest.Open(s, url)
	if errors.Is(err, lock.ErrUnsafeServer) {
		return "refused"
	}
	must(s.T, err)
	defer c.Close()
	table := s.logged(c)
	for _, schema := range shopSchemas {
		if s.admin.QueryRow("SELECT 1 FROM "+schema+".lockstep_locks").Scan(new(int)) == nil {
			got += schema
		}
	}
	if table != got+".lockstep_locks" {
		s.Errorf("the log shows the table %q, but the row is in %s", table, got)
	}
	return got
}

// logged takes and releases a lock, and returns the table that the log shows. It expects no warning.
func (s shop) logged(l lock.Locker) (table string) {
	s.Helper()
	var log bytes.Buffer
	logger := slog.New(slog.NewJSONHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug}))
	lease, err := l.TryAcquire(s.Context(), "logged", lock.WithObserver(lockslog.New(logger)))
	must(s.T, err)
	must(s.T, lease.Release(s.Context()))
	for line := range bytes.Lines(log.Bytes()) {
		var entry struct{ Table, Error string }
		must(s.T, json.Unmarshal(line, &entry))
		if table = entry.Table; entry.Error != "" {
			s.Errorf("the log has %q", entry.Error)
		}
	}
	return table
}

func TestTables_schemaLikeAFlag(t *testing.T) {
	inShop(t, map[string]func(shop){"": func(s shop) {
		s.exec("CREATE SCHEMA t; CREATE SCHEMA f")
		defer s.exec("DROP SCHEMA t, f CASCADE")
		url := s.url("postgres")
		sqltest.Refused(s, url+"&schema=f", "does not exist")
		s.wantOneLock(url+"&schema=t", url+"&schema=0")
		s.wantTablesIn("public")
		s.wantUnsafe(url+"&table=t.lockstep_locks", "table=public.lockstep_locks")

		s.dropTables()
		useLock(s, url+"&table=t.lockstep_locks")
		s.wantUnsafe(url+"&schema=t", "table=t.lockstep_locks")
	}})
}

func TestTables_createIsOff(t *testing.T) {
	inShop(t, map[string]func(shop){"": func(s shop) {
		sqltest.Refused(s, s.url("app")+"&schema=shop&create=false", "does not exist")
		s.wantTablesIn("")
		s.wantOneLock(s.url("app")+"&schema=shop", s.url("app")+"&schema=shop&create=false")
	}})
}

func TestTables_temporarySchemaFirst(t *testing.T) {
	inShop(t, map[string]func(shop){"": func(s shop) {
		url := s.url("postgres") + "&search_path=pg_temp,public"
		s.wantUnsafe(url, "put pg_temp last")
		s.wantOneLock(s.url("postgres")+"&search_path=public,pg_temp", url)
	}})
}

// The test holds the creators' advisory lock until all of them have taken their snapshots.
func TestTables_firstUsersTogether(t *testing.T) {
	cases := map[string]func(shop){}
	for _, level := range isolationLevels {
		cases[level] = func(s shop) {
			gate, err := s.admin.Begin()
			must(s.T, err)
			_, err = gate.Exec("SELECT pg_advisory_xact_lock(x'6c6f636b73746570'::bigint)")
			must(s.T, err)

			users := []string{"app", "job", "postgres", "app", "job", "postgres"}
			options := "&options=--default_transaction_isolation%3D" + strings.ReplaceAll(level, " ", "%5C%20")
			results := make(chan error, len(users))
			for _, user := range users {
				go func() {
					_, err := sqltest.Open(s, s.url(user)+options)
					results <- err
				}()
			}
			for len(results)+number(s.T, s.admin, "SELECT count(*) FROM pg_locks WHERE NOT granted") < len(users) {
				runtime.Gosched()
			}
			must(s.T, gate.Commit())

			var failures []error
			for range users {
				if err := <-results; err != nil {
					failures = append(failures, err)
				}
			}
			if len(users)-len(failures) < 2 {
				s.Errorf("not even both processes of the first user have started: %v", failures)
			}
			s.wantLockTables(1)
		}
	}
	inShop(t, cases)
}

// Each client would create its table in another schema, and has a twin that must fare as it does.
func TestTables_createdTogether(t *testing.T) {
	const rounds = 12
	kinds := map[string]func(s shop, url, table string) creator{
		"sqllock": func(s shop, url, table string) creator {
			m, err := sqllock.New(dialSQL(s.T, "postgres", url), sqllock.Config{Dialect: dialect.Postgres(), Table: table, RequestTimeout: time.Minute})
			must(s.T, err)
			s.Cleanup(func() { _ = m.Close() })
			return m
		},
		"Mutex": func(s shop, url, table string) creator {
			m, err := rowlock.NewMutex(dialSQL(s.T, "postgres", url), rowlock.MutexConfig{Dialect: dialect.Postgres(), Table: table})
			must(s.T, err)
			s.Cleanup(func() { _ = m.Close() })
			return m
		},
		"Record": func(s shop, url, table string) creator {
			r, err := rowlock.NewRecord(dialSQL(s.T, "postgres", url), rowlock.RecordConfig{Dialect: dialect.Postgres(), Table: table, RequestTimeout: time.Minute})
			must(s.T, err)
			s.Cleanup(func() { _ = r.Close() })
			return r
		},
		"Idempotency": func(s shop, url, table string) creator { return s.idempotency(dialSQL(s.T, "postgres", url), table) },
	}
	cases := map[string]func(shop){}
	for kind, newCreator := range kinds {
		cases[kind] = func(s shop) {
			for round := range rounds {
				s.Run(fmt.Sprint(round), func(t *testing.T) {
					s, table := shop{t, s.server, s.admin}, fmt.Sprint("first", round)
					level := "&options=--default_transaction_isolation%3D" + strings.ReplaceAll(isolationLevels[round%3], " ", "%5C%20")
					clients := [][2]string{{s.url("app") + "&search_path=app,public", table}, {s.url("job") + "&search_path=job,public", table}}
					if kind != "Idempotency" { // for data, a named schema is meant to be separate
						clients = append(clients, [2]string{s.url("app"), "shop." + table}, [2]string{s.url("job") + "&search_path=locks", table})
					}
					errs := make([]error, 2*len(clients))
					var running sync.WaitGroup
					start := make(chan struct{})
					for i := range errs {
						c := newCreator(s, clients[i/2][0]+level, clients[i/2][1])
						running.Go(func() {
							<-start
							errs[i] = c.CreateSchema(s.Context())
						})
					}
					close(start)
					running.Wait()
					started := 0
					for _, err := range errs {
						if err == nil {
							started++
						} else if !errors.Is(err, lock.ErrUnsafeServer) {
							s.Errorf("got %v, want success or a refusal", err)
						}
					}
					schemas := number(s.T, s.admin, "SELECT count(DISTINCT schemaname) FROM pg_tables WHERE tablename ~ '^"+table+"(_|$)'")
					if schemas != 1 || started != 2 {
						s.Errorf("tables in %d schemas and %d clients, want 1 and 2: %v", schemas, started, errs)
					}
				})
			}
		}
	}
	inShop(t, cases)
}

type tableLocker interface {
	lock.Client
	lock.Inspector
	creator
}

// tableLockers returns the locks on db by the names of their tables, which it creates.
func (s shop) tableLockers(db *sql.DB) map[string]tableLocker {
	all := s.newLockers(db)
	for _, l := range all {
		must(s.T, l.CreateSchema(s.Context()))
	}
	return all
}

func (s shop) newLockers(db *sql.DB) map[string]tableLocker { return s.lockersIn(db, "", 0) }

// lockersIn puts prefix before the default names of the tables.
func (s shop) lockersIn(db *sql.DB, prefix string, accept lock.Risk) map[string]tableLocker {
	d := dialect.Postgres()
	table, err := sqllock.New(db, sqllock.Config{Dialect: d, Table: prefix + "lockstep_locks", Accept: accept})
	must(s.T, err)
	row, err := rowlock.NewMutex(db, rowlock.MutexConfig{Dialect: d, Table: prefix + "lockstep_rows", Accept: accept, CheckEvery: time.Hour})
	must(s.T, err)
	record, err := rowlock.NewRecord(db, rowlock.RecordConfig{Dialect: d, Table: prefix + "lockstep_records", Accept: accept})
	must(s.T, err)
	all := map[string]tableLocker{"lockstep_locks": table, "lockstep_rows": row, "lockstep_records": record}
	for _, l := range all {
		s.Cleanup(func() { _ = l.Close() })
	}
	return all
}

func TestTables_ofConstructors(t *testing.T) {
	inShop(t, map[string]func(shop){
		"the session's path changes": func(s shop) {
			db := dialSQL(s.T, "postgres", s.url("postgres"))
			db.SetMaxOpenConns(1)
			lockers, rivals := s.tableLockers(db), s.tableLockers(s.admin)
			for name, l := range lockers {
				s.wantExclusion(l, rivals[name])
				s.exec("CREATE TABLE shop." + name + " (LIKE " + name + " INCLUDING ALL)")
			}
			for _, path := range []string{"shop", "locks"} {
				_, err := db.Exec("SET search_path = " + path)
				must(s.T, err)
				for name, l := range lockers {
					must(s.T, l.CreateSchema(s.Context()))
					s.wantExclusion(l, rivals[name])
					_, err := l.Inspect(s.Context(), "one")
					must(s.T, err)
				}
			}
			s.wantTablesIn("public shop")
		},
		"another user's path leads to another schema": func(s shop) {
			s.tableLockers(s.admin)
			s.exec("ALTER ROLE app SET search_path = shop")
			for name, l := range s.newLockers(dialSQL(s.T, "postgres", s.url("app"))) {
				_, errAcquire := l.TryAcquire(s.Context(), "one")
				for _, err := range []error{errAcquire, l.CreateSchema(s.Context())} {
					if !errors.Is(err, lock.ErrUnsafeServer) || !strings.Contains(err.Error(), "table=public."+name) {
						s.Errorf("%s: got %v, want a refusal that says to name the table", name, err)
					}
				}
			}
			s.wantTablesIn("public")
		},
		"the plain row lock's example has run": func(s shop) {
			s.exec("CREATE SCHEMA lockstep_example; CREATE TABLE lockstep_example.lockstep_rows (name text PRIMARY KEY)")
			defer s.exec("DROP SCHEMA lockstep_example CASCADE")
			lockers, rivals := s.tableLockers(s.admin), s.tableLockers(s.admin)
			for name, l := range lockers {
				s.wantExclusion(l, rivals[name])
			}
		},
		"a schema that looks like SQL": func(s shop) {
			const schema = `"a?{now}$lockstep$\'; --"`
			s.exec("CREATE SCHEMA " + schema + " AUTHORIZATION app; ALTER ROLE app SET search_path = " + schema + ", shop")
			defer s.exec("DROP SCHEMA " + schema + " CASCADE")
			for name, l := range s.tableLockers(dialSQL(s.T, "postgres", s.url("app"))) {
				if table := s.logged(l); table != schema+"."+name {
					s.Errorf("the log shows the table %q", table)
				}
			}
			s.wantTablesIn(schema)
		},
		"a named schema beside another table": func(s shop) {
			s.tableLockers(s.admin)
			for name, l := range s.lockersIn(s.admin, "shop.", 0) {
				s.wantAdvice(l.CreateSchema(s.Context()), "to share it, write table=public."+name)
			}
			s.wantTablesIn("public")
			for _, l := range s.lockersIn(s.admin, "shop.", lock.RiskSeveralServers) {
				must(s.T, l.CreateSchema(s.Context()))
			}
			for name, l := range s.lockersIn(s.admin, "shop.", 0) {
				must(s.T, l.CreateSchema(s.Context()))
				if table := s.logged(l); table != "shop."+name {
					s.Errorf("the log shows the table %q", table)
				}
			}
		},
		"the table has moved without its companion": func(s shop) {
			s.install("public")
			s.exec("ALTER TABLE lockstep_locks SET SCHEMA shop")
			s.wantUnsafe(s.url("postgres")+"&schema=public", "table=shop.lockstep_locks")
			const step = "ALTER TABLE public.lockstep_locks_floor SET SCHEMA shop"
			for _, params := range []string{"&schema=shop", "&table=shop.lockstep_locks&accept=several-servers"} {
				s.wantUnsafe(s.url("postgres")+params, step)
			}
			s.exec(step)
			useLock(s, s.url("postgres")+"&schema=shop")
		},
		"a user without PL/pgSQL": func(s shop) {
			defer s.exec("GRANT USAGE ON LANGUAGE plpgsql TO PUBLIC")
			s.exec("REVOKE USAGE ON LANGUAGE plpgsql FROM PUBLIC")
			sqltest.Refused(s, s.url("app"), "plpgsql")
			s.wantOneLock(s.url("app")+"&accept=several-servers", s.url("app"))
		},
		"a hidden catalogue": func(s shop) {
			defer s.exec("GRANT SELECT ON pg_settings, pg_namespace TO PUBLIC")
			s.exec("REVOKE SELECT ON pg_settings FROM PUBLIC")
			s.install("public")
			s.wantOneLock(s.url("app"), s.url("postgres"))

			s.exec("REVOKE SELECT ON pg_namespace FROM PUBLIC")
			_, err := s.newLockers(dialSQL(s.T, "postgres", s.url("app")))["lockstep_locks"].TryAcquire(s.Context(), "one")
			s.wantAdvice(err, "write table=public.lockstep_locks")
			s.wantUnsafe(s.url("app")+"&schema=locks&search_path=public", "write table=public.lockstep_locks")
			s.wantUnsafe(s.url("app")+"&schema=shop", "migration")
			for _, params := range []string{"&table=public.lockstep_locks", "&schema=public", "&search_path=public", "&accept=several-servers"} {
				s.wantOneLock(s.url("app")+params, s.url("postgres"))
			}
			s.wantTablesIn("public")
		},
	})
}
