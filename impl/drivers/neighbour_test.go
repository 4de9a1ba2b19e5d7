package drivers_test

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// markAsAdvised lets owner run the statement that a user's refusal gives.
func (s shop) markAsAdvised(owner, user, params string) {
	s.Helper()
	url := s.url(user) + params
	_, err := sqltest.Open(s, url)
	if !errors.Is(err, lock.ErrUnsafeServer) {
		s.Fatalf("Open(%s) = %v, want ErrUnsafeServer", url, err)
	}
	statement := regexp.MustCompile(`COMMENT ON .*'`).FindString(err.Error())
	if statement == "" {
		s.Fatalf("the refusal gives no statement: %v", err)
	}
	_, err = dialSQL(s.T, "postgres", s.url(owner)).Exec(statement)
	must(s.T, err)
}

// The users app and job are two applications, unless a case says otherwise.
func TestOpen_neighbours(t *testing.T) {
	cases := map[string]func(shop){
		"an unnamed table after a named one": func(s shop) {
			for range 2 {
				useLock(s, s.url("job")+"&schema=job")
				useLock(s, s.url("app"))
			}
			useLock(s, s.url("job"))
			s.wantTablesIn("app job")
		},
		"a later table on the path of a named one": func(s shop) {
			s.exec("ALTER ROLE app SET search_path = public")
			for range 2 {
				useLock(s, s.url("job")+"&schema=locks")
				useLock(s, s.url("app"))
			}
			s.wantTablesIn("locks public")
		},
		"a named table after one on everybody's path": func(s shop) {
			s.exec("ALTER ROLE app SET search_path = public")
			useLock(s, s.url("app"))
			s.exec("REVOKE ALL ON ALL TABLES IN SCHEMA public FROM PUBLIC")
			for range 2 {
				useLock(s, s.url("job")+"&schema=locks")
				useLock(s, s.url("app"))
			}
			s.wantTablesIn("locks public")
		},
		"a migration finds its table": func(s shop) {
			s.install("locks")
			s.exec("COMMENT ON TABLE locks.lockstep_locks IS 'team payments'")
			statements, err := sqllock.Schema(sqllock.Config{Dialect: dialect.Postgres(), Table: "locks.lockstep_locks"})
			must(s.T, err)
			for _, user := range []string{"app", "postgres"} {
				db := dialSQL(s.T, "postgres", s.url(user))
				_, err = db.Exec(statements[0])
				must(s.T, err)
				var comment string
				must(s.T, db.QueryRow("SELECT obj_description('locks.lockstep_locks'::regclass)").Scan(&comment))
				if comment != "team payments" {
					s.Errorf("%s has changed the comment to %q", user, comment)
				}
			}
		},
		"a migration names the schema": func(s shop) {
			useLock(s, s.url("app"))
			statements, err := sqllock.Schema(sqllock.Config{Dialect: dialect.Postgres(), Table: oddSchema + ".lockstep_locks"})
			must(s.T, err)
			s.exec(strings.Join(statements, "; "))
			useLock(s, s.url("app"))
		},
		"all locks of the constructors": func(s shop) {
			first, second := dialSQL(s.T, "postgres", s.url("app")), dialSQL(s.T, "postgres", s.url("job"))
			s.tableLockers(first)
			create := func(c creator, err error) {
				must(s.T, err)
				must(s.T, c.CreateSchema(s.Context()))
			}
			d := dialect.Postgres()
			create(sqllock.New(second, sqllock.Config{Dialect: d, Table: "job.lockstep_locks"}))
			create(rowlock.NewMutex(second, rowlock.MutexConfig{Dialect: d, Table: "job.lockstep_rows"}))
			create(rowlock.NewRecord(second, rowlock.RecordConfig{Dialect: d, Table: "job.lockstep_records"}))
			s.tableLockers(first)
		},
		"two tables without a mark": func(s shop) {
			useLock(s, s.url("app"))
			s.install("job")
			s.exec("REVOKE ALL ON ALL TABLES IN SCHEMA job FROM PUBLIC; " +
				"ALTER TABLE job.lockstep_locks OWNER TO job; ALTER TABLE job.lockstep_locks_floor OWNER TO job")
			useLock(s, s.url("job")+"&schema=job") // it marks only a table that it creates
			s.wantUnsafe(s.url("job"), "schema (app)")
			s.markAsAdvised("job", "app", "")
			useLock(s, s.url("app"))
			useLock(s, s.url("job"))
		},
		"the other schema needs quotes": func(s shop) {
			s.install("public")
			s.install(oddSchema)
			s.exec("CREATE USER lockstep; GRANT ALL ON ALL TABLES IN SCHEMA public TO lockstep") // errors hide a user's name
			s.markAsAdvised("postgres", "lockstep", "")
			useLock(s, s.url("app"))
		},
		"one application moves to a marked table": func(s shop) {
			useLock(s, s.url("app"))
			useLock(s, s.url("app")+"&table=locks.lockstep_locks")
			s.wantUnsafe(s.url("app")+"&schema=locks", "clients without schema=locks")
			s.markAsAdvised("app", "app", "&schema=locks")
			useLock(s, s.url("app")+"&schema=locks")
		},
		"one application with two users, beside a neighbour": func(s shop) {
			useLock(s, s.url("postgres")+"&schema=locks")
			useLock(s, s.url("app"))
			s.wantUnsafe(s.url("job"), "schema (app)")
		},
		"one process has forgotten the schema": func(s shop) {
			useLock(s, s.url("app")+"&schema=locks")
			s.wantUnsafe(s.url("app"), "schema (locks)")
			s.wantTablesIn("locks")
		},
		"the users may not read comments": func(s shop) {
			s.exec("REVOKE SELECT ON pg_description FROM PUBLIC")
			defer s.exec("GRANT SELECT ON pg_description TO PUBLIC")
			useLock(s, s.url("app"))
			useLock(s, s.url("job")+"&schema=job")
			s.wantUnsafe(s.url("app"), "schema (job)")
		},
		"two marked tables on one path": func(s shop) {
			useLock(s, s.url("app")+"&table=app.lockstep_locks")
			useLock(s, s.url("app")+"&table=public.lockstep_locks")
			s.wantUnsafe(s.url("app"), "several schemas")
		},
	}
	for _, named := range []string{"&schema=job", "&table=job.lockstep_locks", "&schema=job&search_path=job"} {
		cases["a named table after an unnamed one/"+named] = func(s shop) {
			for range 2 {
				useLock(s, s.url("app"))
				useLock(s, s.url("job")+named)
			}
			s.wantTablesIn("app job")
		}
	}
	inShop(t, cases)
}

// The constructors find the table that lock.Open finds, and refuse what it refuses.
func TestNew_pathOfOneSchema(t *testing.T) {
	inShop(t, map[string]func(shop){"": func(s shop) {
		s.exec("ALTER ROLE app SET search_path = shop")
		for _, params := range []string{"", "&search_path=shop", "&options=--search_path%3Dshop", "&search_path=shop,locks"} {
			for _, existing := range []string{"shop public", "public"} {
				s.dropTables()
				for schema := range strings.FieldsSeq(existing) {
					s.install(schema)
				}
				url := s.url("app") + params
				_, want := sqltest.Open(s, url)
				got := s.newLockers(dialSQL(s.T, "postgres", url))["lockstep_locks"].CreateSchema(s.Context())
				if (got == nil) != (want == nil) {
					s.Errorf("%q with tables in %q: CreateSchema = %v, but Open = %v", params, existing, got, want)
				}
			}
		}
	}})
}
