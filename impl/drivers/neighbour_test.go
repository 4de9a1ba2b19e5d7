package drivers_test

import (
	"errors"
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// asAdvised returns url with the first table= that its refusal names.
func (s shop) asAdvised(url string) string {
	s.Helper()
	_, err := sqltest.Open(s, url)
	if !errors.Is(err, lock.ErrUnsafeServer) {
		s.Fatalf("Open(%s) = %v, want ErrUnsafeServer", url, err)
	}
	table := regexp.MustCompile(`table=\w+\.\w+`).FindString(err.Error())
	if table == "" {
		s.Fatalf("the refusal names no table: %v", err)
	}
	return url + "&" + table
}

// mark writes the comment with which release 11 called a table separate.
func (s shop) mark(schema string) {
	s.exec("COMMENT ON TABLE " + schema + ".lockstep_locks IS 'deliberately separate'")
}

func TestTables_neighbours(t *testing.T) {
	cases := map[string]func(shop){
		"one user, with and without a schema": func(s shop) {
			named := s.url("postgres") + "&schema=locks"
			useLock(s, named)
			s.wantOneLock(named, s.asAdvised(s.url("postgres")))
			s.wantTablesIn("locks")
		},
		"a schema after a table that the user may not write": func(s shop) {
			useLock(s, s.url("postgres"))
			advised := s.asAdvised(s.url("job") + "&schema=locks")
			s.exec("GRANT ALL ON ALL TABLES IN SCHEMA public TO job")
			s.wantOneLock(s.url("postgres"), advised)
			s.wantTablesIn("public")
		},
		"two tables in use, one with a mark": func(s shop) {
			s.install("public")
			s.install("locks")
			s.mark("locks")
			s.wantOneLock(s.asAdvised(s.url("app")), s.url("job")+"&table=public.lockstep_locks")
			s.wantOneLock(s.url("app")+"&schema=locks", s.url("job")+"&table=locks.lockstep_locks")
		},
		"several other tables": func(s shop) {
			s.install("shop")
			s.install("locks")
			s.wantUnsafe(s.url("app"), "table=SCHEMA.lockstep_locks")
		},
		"the other schema needs quotes": func(s shop) {
			s.install(oddSchema)
			s.wantUnsafe(s.url("app"), "table="+oddSchema+".lockstep_locks")
		},
		"a separate application takes another name": func(s shop) {
			for range 2 {
				useLock(s, s.url("app"))
				useLock(s, s.url("job")+"&table=job_locks")
			}
			s.wantTablesIn("app job")
		},
		"a migration is split at its semicolons": func(s shop) {
			statements, err := sqllock.Schema(sqllock.Config{Dialect: dialect.Postgres(), Table: "locks.lockstep_locks"})
			must(s.T, err)
			for statement := range strings.SplitSeq(strings.Join(statements, ";"), ";") {
				s.exec(statement)
			}
			s.wantUnsafe(s.url("app"), "schema (locks)")
		},
	}
	for _, named := range []string{"&schema=public", "&table=public.lockstep_locks", "&schema=public&search_path=public"} {
		cases["a worker with another role names no schema/"+named] = func(s shop) {
			s.exec("ALTER ROLE app SET search_path = app")
			first := s.url("postgres") + named
			useLock(s, first)
			s.mark("public")
			advised := s.asAdvised(s.url("app"))
			worker := s.newLockers(dialSQL(s.T, "postgres", s.url("app")))["lockstep_locks"]
			if err := worker.CreateSchema(s.Context()); !errors.Is(err, lock.ErrUnsafeServer) {
				s.Errorf("CreateSchema = %v, want ErrUnsafeServer", err)
			}
			s.exec("GRANT ALL ON ALL TABLES IN SCHEMA public TO app")
			s.wantOneLock(first, advised)
			s.wantTablesIn("public")
		}
	}
	inShop(t, cases)
}

// The constructors find the table that lock.Open finds, and refuse what it refuses.
func TestTables_pathOfOneSchema(t *testing.T) {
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
