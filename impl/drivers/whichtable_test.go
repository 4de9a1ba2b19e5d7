package drivers_test

import (
	"bytes"
	"database/sql"
	"encoding/json"
	"errors"
	"log/slog"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/lock/lockslog"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

var (
	isolationLevels = []string{"read committed", "repeatable read", "serializable"}
	rolePaths       = []string{`"$user", public`, "shop, public", "shop"}
	// existingTables lists the schemas that have a table before the Open.
	existingTables = []string{"", "public", "shop", "locks", "job", "shop public", "shop locks"}
)

// whichTable gives the schema in which the user app locks, for each of existingTables.
// A "!" stands for a warning. A row without a role's path holds for all of rolePaths.
var whichTable = []struct{ want, rolePath, params string }{
	{"app     public  refused refused refused refused refused", `"$user", public`, ""},
	{"shop    public  shop    refused refused refused refused", "shop, public", ""},
	{"shop    refused shop    refused refused refused refused", "shop", ""},
	{"shop    refused shop    refused refused shop    shop   ", "", "&search_path=shop"},
	{"app     refused refused refused refused refused refused", "", "&search_path=%22$user%22"},
	{"shop    public  shop    refused refused refused refused", "", "&options=--search_path%3Dshop,public"},
	{"locks   refused locks   locks   locks   refused locks  ", `"$user", public`, "&schema=locks"},
	{"locks   refused refused locks   locks   refused refused", "shop, public", "&schema=locks"},
	{"locks   locks   refused locks   locks   refused refused", "shop", "&schema=locks"},
	{"locks   locks   locks   locks   locks   locks   locks  ", "", "&schema=locks&search_path=locks"},
	{"locks   locks   refused locks   locks   refused refused", "", "&schema=locks&options=--search_path%3Dshop"},
	{"refused refused shop!   refused refused refused refused", "", "&schema=locks&search_path=shop"},
	{"refused refused shop!   refused refused refused refused", "", "&schema=locks&currentSchema=shop"},
	{"locks   locks   locks   locks   locks   locks   locks  ", "", "&table=locks.lockstep_locks&schema=shop"},
}

func TestOpen_whichTable(t *testing.T) {
	cases := map[string]func(shop){}
	for _, level := range isolationLevels {
		for _, path := range rolePaths {
			cases[level+"/"+path] = func(s shop) {
				s.exec("ALTER ROLE app SET default_transaction_isolation = '" + level + "'")
				s.exec("ALTER ROLE app SET search_path = " + path)
				for _, row := range whichTable {
					if row.rolePath == "" || row.rolePath == path {
						s.wantTables(row.params, strings.Fields(row.want))
					}
				}
			}
		}
	}
	inShop(t, cases)
}

func (s shop) wantTables(params string, want []string) {
	for i, existing := range existingTables {
		s.dropTables()
		for schema := range strings.FieldsSeq(existing) {
			s.install(schema)
		}
		if got := s.openedTable(s.url("app") + params); got != want[i] {
			s.Errorf("%q with tables in %q: got %s, want %s", params, existing, got, want[i])
		}
	}
}

var shopSchemas = []string{"public", "app", "job", "shop", "locks"}

func (s shop) dropTables() {
	var tables []string
	for _, schema := range shopSchemas {
		tables = append(tables, schema+".lockstep_locks", schema+".lockstep_locks_floor")
	}
	s.exec("DROP TABLE IF EXISTS " + strings.Join(tables, ", "))
}

// openedTable takes a lock, and returns where its row is in the notation of whichTable.
func (s shop) openedTable(url string) (got string) {
	c, err := sqltest.Open(s, url)
	if errors.Is(err, lock.ErrUnsafeServer) {
		return "refused"
	}
	must(s.T, err)
	defer c.Close()
	table, warnings := s.logged(c)
	for _, schema := range shopSchemas {
		if s.admin.QueryRow("SELECT 1 FROM "+schema+".lockstep_locks").Scan(new(int)) == nil {
			got += schema
		}
	}
	if table != got+".lockstep_locks" {
		s.Errorf("the log shows the table %q, but the row is in %s", table, got)
	}
	if strings.Contains(warnings, "lockstep_locks") {
		got += "!"
	}
	return got
}

// logged takes and releases a lock, and returns the table and the errors that the log shows.
func (s shop) logged(l lock.Locker) (table, warnings string) {
	s.Helper()
	var log bytes.Buffer
	logger := slog.New(slog.NewJSONHandler(&log, &slog.HandlerOptions{Level: slog.LevelDebug}))
	lease, err := l.TryAcquire(s.Context(), "logged", lock.WithObserver(lockslog.New(logger)))
	must(s.T, err)
	must(s.T, lease.Release(s.Context()))
	for line := range bytes.Lines(log.Bytes()) {
		var entry struct{ Table, Error string }
		must(s.T, json.Unmarshal(line, &entry))
		table, warnings = entry.Table, warnings+entry.Error
	}
	return table, warnings
}

func TestOpen_schemaLikeAFlag(t *testing.T) {
	withSchema := func(s shop, name string) (url string) {
		s.exec(`CREATE SCHEMA "` + name + `"; GRANT ALL ON SCHEMA "` + name + `" TO PUBLIC`)
		s.Cleanup(func() { s.exec(`DROP SCHEMA "` + name + `" CASCADE`) })
		return s.url("postgres") + "&schema=" + name
	}
	inShop(t, map[string]func(shop){
		"it is a name": func(s shop) {
			for _, name := range []string{"t", "T", "1", "f", "F", "0"} {
				s.wantUnsafe(withSchema(s, name), "give all clients table=")
				s.wantTablesIn("")
			}
		},
		"there is no such schema": func(s shop) {
			sqltest.Refused(s, s.url("postgres")+"&schema=f", "does not exist")
			s.wantOneLock(s.url("postgres")+"&schema=t", s.url("postgres")+"&schema=0")
			s.wantTablesIn("public")
		},
		"a client has read it as true": func(s shop) {
			url := withSchema(s, "t")
			s.install("public")
			s.install("shop") // another tenant
			s.wantOneLock(url, s.url("postgres")+"&schema=public")
			s.wantWarning(url, "stay in public.lockstep_locks")
			s.install("t")
			s.wantUnsafe(url, migration)
		},
	})
}

func TestOpen_temporarySchemaFirst(t *testing.T) {
	inShop(t, map[string]func(shop){"": func(s shop) {
		url := s.url("postgres") + "&search_path=pg_temp,public"
		s.wantUnsafe(url, "put pg_temp last")
		s.wantOneLock(s.url("postgres")+"&search_path=public,pg_temp", url)
	}})
}

// The test holds the creators' advisory lock until all of them have taken their snapshots.
func TestOpen_firstUsersTogether(t *testing.T) {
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
			if n := number(s.T, s.admin, "SELECT count(*) FROM pg_tables WHERE tablename LIKE 'lockstep%'"); n != 2 {
				s.Errorf("%d tables, want one and its companion", n)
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

func (s shop) newLockers(db *sql.DB) map[string]tableLocker {
	table, err := sqllock.New(db, sqllock.Config{Dialect: dialect.Postgres()})
	must(s.T, err)
	row, err := rowlock.NewMutex(db, rowlock.MutexConfig{Dialect: dialect.Postgres(), CheckEvery: time.Hour})
	must(s.T, err)
	record, err := rowlock.NewRecord(db, rowlock.RecordConfig{Dialect: dialect.Postgres()})
	must(s.T, err)
	all := map[string]tableLocker{"lockstep_locks": table, "lockstep_rows": row, "lockstep_records": record}
	for _, l := range all {
		s.Cleanup(func() { _ = l.Close() })
	}
	return all
}

func TestNew_whichTable(t *testing.T) {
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
				if table, _ := s.logged(l); table != schema+"."+name {
					s.Errorf("the log shows the table %q", table)
				}
			}
			s.wantTablesIn(schema)
		},
		"a hidden catalogue": func(s shop) {
			s.install("public")
			defer s.exec("GRANT SELECT ON pg_roles, pg_namespace TO PUBLIC")
			s.exec("REVOKE SELECT ON pg_roles FROM PUBLIC")
			s.wantOneLock(s.url("app")+"&schema=locks&search_path=public", s.url("postgres"))

			s.exec("REVOKE SELECT ON pg_namespace FROM PUBLIC")
			m, err := sqllock.New(dialSQL(s.T, "postgres", s.url("app")), sqllock.Config{Dialect: dialect.Postgres()})
			must(s.T, err)
			defer m.Close()
			s.wantExclusion(m, useLock(s, s.url("postgres")))
			s.wantExclusion(m, useLock(s, s.url("app")))
			sqltest.Refused(s, s.url("app")+"&schema=locks&search_path=public", "table=SCHEMA")
		},
	})
}
