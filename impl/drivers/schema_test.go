package drivers_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/apps/likes"
	"github.com/lockstep-sim/lockstep/impl/fencing/sqlfencing"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// A shop is a PostgreSQL whose users app and job have schemas of their own names.
type shop struct {
	*testing.T
	server *realserver.PostgresServer
	admin  *sql.DB
}

const emptyShop = `DROP SCHEMA IF EXISTS public, app, job, shop, locks, "My ""Shop's"", 2" CASCADE; ALTER ROLE app RESET ALL;
CREATE SCHEMA public; CREATE SCHEMA shop; CREATE SCHEMA locks; CREATE SCHEMA "My ""Shop's"", 2";
CREATE SCHEMA AUTHORIZATION app; CREATE SCHEMA AUTHORIZATION job;
GRANT ALL ON SCHEMA public, shop, locks, "My ""Shop's"", 2" TO PUBLIC`

// oddSchema needs every kind of quoting.
const oddSchema, oddSchemaInURL = `"My ""Shop's"", 2"`, "My%20%22Shop's%22,%202"

// inShop runs each case on the same server, without tables.
func inShop(t *testing.T, cases map[string]func(shop)) {
	t.Parallel()
	server := realserver.Postgres(t)
	shop{t, server, dialSQL(t, "postgres", server.DSN())}.exec("CREATE USER app; CREATE USER job")
	for name, test := range cases {
		t.Run(name, func(t *testing.T) {
			s := shop{t, server, dialSQL(t, "postgres", server.DSN())} // a case may restart the server
			s.exec(emptyShop)
			test(s)
		})
	}
}

func (s shop) url(user string) string { return tableURL(user, s.server.Addr()) }

func (s shop) exec(statements string) {
	s.Helper()
	_, err := s.admin.Exec(statements)
	must(s.T, err)
}

// wantTablesIn checks which schemas have tables.
func (s shop) wantTablesIn(want string) {
	s.Helper()
	var got string
	must(s.T, s.admin.QueryRow("SELECT COALESCE(string_agg(DISTINCT quote_ident(schemaname), ' '), '') FROM pg_tables "+
		"WHERE schemaname NOT IN ('pg_catalog', 'information_schema')").Scan(&got))
	if got != want {
		s.Errorf("the tables are in %q, want %q", got, want)
	}
}

// install creates the lock tables in a schema, for all users.
func (s shop) install(schema string) {
	creates, err := sqllock.Schema(sqllock.Config{Dialect: dialect.Postgres(), Table: schema + ".lockstep_locks"})
	must(s.T, err)
	s.exec(strings.Join(creates, "; ") + "; GRANT ALL ON ALL TABLES IN SCHEMA " + schema + " TO PUBLIC")
}

// wantOneLock checks that clients of the two URLs exclude each other.
func (s shop) wantOneLock(first, second string) {
	s.Helper()
	a, b := useLock(s, first), useLock(s, second)
	s.wantExclusion(a, b)
}

func (s shop) wantExclusion(a, b lock.Locker) {
	s.Helper()
	lease, err := a.TryAcquire(s.Context(), "one")
	must(s.T, err)
	if _, err := b.TryAcquire(s.Context(), "one"); !errors.Is(err, lock.ErrHeld) {
		s.Errorf("the second TryAcquire = %v, want ErrHeld", err)
	}
	must(s.T, lease.Release(s.Context()))
}

func (s shop) wantUnsafe(url, reason string) {
	s.Helper()
	if _, err := sqltest.Open(s, url); !errors.Is(err, lock.ErrUnsafeServer) || !strings.Contains(err.Error(), reason) {
		s.Errorf("Open(%s) = %v, want ErrUnsafeServer with %q", url, err, reason)
	}
}

const migration = "Merging two lock tables"

// migrate runs the statements of the manual, which merge the tables of one schema into another's.
func (s shop) migrate(stray, kept string) {
	manual, err := os.ReadFile("../../docs/production.md")
	must(s.T, err)
	block := regexp.MustCompile("(?s)# " + migration + "\n.*?```sql\n(.*?)```").FindSubmatch(manual)
	s.exec(strings.NewReplacer("stray.", stray+".", "kept.", kept+".").Replace(string(block[1])))
}

func TestTables_searchPath(t *testing.T) {
	inShop(t, map[string]func(shop){
		"no right on the table": func(s shop) {
			useLock(s, s.url("postgres"))
			sqltest.Refused(s, s.url("app"), "permission denied")
			s.wantTablesIn("public")
		},
		"no right on the schema": func(s shop) {
			s.install("public")
			s.exec("REVOKE ALL ON SCHEMA public FROM PUBLIC")
			s.wantUnsafe(s.url("app"), "write table=public.lockstep_locks")
			sqltest.Refused(s, s.url("app")+"&table=public.lockstep_locks", "permission denied for schema public")
			s.wantTablesIn("public")
		},
		"locked table": func(s shop) {
			s.install("public")
			tx, err := s.admin.Begin()
			must(s.T, err)
			defer tx.Rollback()
			_, err = tx.Exec("LOCK TABLE lockstep_locks")
			must(s.T, err)
			if c, err := lock.Open(s.Context(), s.url("app")+"&timeout=500ms"); err == nil {
				s.Error("Open succeeded although the table is locked", c.Close())
			}
			s.wantTablesIn("public")
		},
		"missing companion": func(s shop) {
			s.install("public")
			s.exec("DROP TABLE lockstep_locks_floor")
			s.wantOneLock(s.url("app"), s.url("postgres"))
			s.wantTablesIn("public")
		},
		"the role's path, quoted": func(s shop) {
			useLock(s, s.url("postgres")+"&schema="+oddSchemaInURL)
			s.exec("ALTER ROLE app SET search_path = shop, " + oddSchema)
			sqltest.Refused(s, s.url("app"), "permission denied")
			s.exec("GRANT ALL ON ALL TABLES IN SCHEMA " + oddSchema + " TO app")
			s.wantOneLock(s.url("app"), s.url("postgres")+"&schema="+oddSchemaInURL)
			s.wantTablesIn(oddSchema)
		},
		"a path in options, in upper case": func(s shop) {
			useLock(s, s.url("postgres"))
			sqltest.Refused(s, s.url("app")+"&table=LockStep_Locks&options=-c%20search_path%3DShop,%5C%20PUBLIC", "permission denied")
			s.wantTablesIn("public")
		},
		"another user was first": func(s shop) {
			useLock(s, s.url("app"))
			s.wantUnsafe(s.url("job"), "schema (app)")
			s.wantUnsafe(s.url("postgres"), "schema (app)")
			s.wantTablesIn("app")
		},
		"a second table appears later": func(s shop) {
			s.install("public")
			a, b := useLock(s, s.url("postgres")), useLock(s, s.url("app"))
			s.install("app")
			s.exec("SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity WHERE usename = 'app'")
			for range 2 { // the first request may meet the closed connection
				_, _ = b.(lock.Inspector).Inspect(s.Context(), "one")
			}
			s.wantExclusion(a, b)
		},
		"two tables, and their migration": func(s shop) {
			s.install("public")
			useLock(s, s.url("postgres"))
			s.install("app")
			s.exec("INSERT INTO app.lockstep_locks VALUES ('high', '', 70, 0); INSERT INTO app.lockstep_locks_floor VALUES (1, 50, 0)")
			s.wantUnsafe(s.url("app"), migration)
			s.wantUnsafe(s.url("app")+"&schema=false", migration)
			useLock(s, s.url("app")+"&schema=app")
			s.wantUnsafe(s.url("postgres"), "schema (app)")

			s.migrate("app", "public")
			s.wantOneLock(s.url("app"), s.url("postgres"))
			for key, last := range map[string]lock.Token{"high": 70, "used": 50, "cleaned up": 50} {
				lease, err := useLock(s, s.url("app")).TryAcquire(s.Context(), key)
				must(s.T, err)
				if token, _ := lease.Token(); token <= last {
					s.Errorf("%s has token %d after %d", key, token, last)
				}
				must(s.T, lease.Release(s.Context()))
			}
		},
	})
}

type creator interface{ CreateSchema(context.Context) error }

// creators returns everything that has a CreateSchema.
func creators(t *testing.T, db *sql.DB, d dialect.Dialect) (all []creator) {
	add := func(c creator, err error) {
		must(t, err)
		all = append(all, c)
	}
	rows, err := rowlock.New(db, rowlock.Config{Dialect: d})
	must(t, err)
	add(sqllock.New(db, sqllock.Config{Dialect: d}))
	add(rowlock.NewMutex(db, rowlock.MutexConfig{Dialect: d}))
	add(rowlock.NewRecord(db, rowlock.RecordConfig{Dialect: d}))
	add(rowlock.NewStock(rows, ""))
	add(rowlock.NewQueue(rows, ""))
	add(likes.New(rows, likes.Idempotency))
	return append(all, sqlfencing.NewIdempotency(rows, "Requests"), sqlfencing.NewResource(rows, "reports"))
}

func createAll(t *testing.T, db *sql.DB, d dialect.Dialect) {
	t.Helper()
	for _, c := range creators(t, db, d) {
		if err := c.CreateSchema(t.Context()); err != nil {
			t.Errorf("%T: %v", c, err)
		}
	}
}

func TestTables_createSchema(t *testing.T) {
	as := func(s shop, url string) *sql.DB { return dialSQL(s.T, "postgres", url) }
	wantAllUnsafe := func(s shop, user string) {
		for _, c := range creators(s.T, as(s, s.url(user)), dialect.Postgres()) {
			if err := c.CreateSchema(s.Context()); !errors.Is(err, lock.ErrUnsafeServer) {
				s.Errorf("%T: %v, want ErrUnsafeServer", c, err)
			}
		}
	}
	inShop(t, map[string]func(shop){
		"in a later schema": func(s shop) {
			createAll(s.T, s.admin, dialect.Postgres())
			s.exec("DROP TABLE lockstep_records_holds")
			createAll(s.T, as(s, s.url("app")), dialect.Postgres())
			s.wantTablesIn("public")
		},
		"in a forbidden schema": func(s shop) {
			createAll(s.T, s.admin, dialect.Postgres())
			s.exec("REVOKE ALL ON SCHEMA public FROM PUBLIC")
			wantAllUnsafe(s, "app")
			s.wantTablesIn("public")
		},
		"in two schemas": func(s shop) {
			createAll(s.T, as(s, s.url("app")), dialect.Postgres())
			s.exec(`DO $$ DECLARE t text; BEGIN FOR t IN SELECT tablename FROM pg_tables WHERE schemaname = 'app' LOOP
EXECUTE format('CREATE TABLE public.%I (LIKE app.%1$I)', t); END LOOP; END $$`)
			wantAllUnsafe(s, "app")
		},
		"a quoted name, in a transaction": func(s shop) {
			for _, db := range []*sql.DB{s.admin, as(s, s.url("app"))} {
				tx, err := db.BeginTx(s.Context(), nil)
				must(s.T, err)
				must(s.T, sqlfencing.NewResource(sqlfencing.On(tx, dialect.Postgres()), `"Ann's.Data"`).CreateSchema(s.Context()))
				must(s.T, tx.Commit())
			}
			s.wantTablesIn("public")
		},
	})
}

func TestCreateSchema_mariadbUserWithoutCreate(t *testing.T) {
	t.Parallel()
	b := sqltest.MariaDB(t)
	createAll(t, b.DB, b.Dialect)
	b.Exec(t, "CREATE USER app")
	b.Exec(t, "GRANT SELECT, INSERT, UPDATE ON lockstep.* TO app")
	createAll(t, dialSQL(t, "mariadb", "app@tcp("+b.Server.Addr()+")/lockstep"), b.Dialect)
}

func TestCreateSchema_attachedSQLite(t *testing.T) {
	shared := filepath.Join(t.TempDir(), "shared.db")
	useLock(t, "sqlite:"+filepath.ToSlash(shared)+"?schema=true")
	db, err := sql.Open("sqlite", ":memory:")
	must(t, err)
	defer db.Close()
	db.SetMaxOpenConns(1)
	_, err = db.Exec(fmt.Sprintf("ATTACH '%s' AS shared", shared))
	must(t, err)
	m, err := sqllock.New(db, sqllock.Config{Dialect: dialect.SQLite()})
	must(t, err)
	must(t, m.CreateSchema(t.Context()))
	if n := number(t, db, "SELECT count(*) FROM main.sqlite_schema"); n != 0 {
		t.Errorf("%d new tables hide the attached ones", n)
	}
}
