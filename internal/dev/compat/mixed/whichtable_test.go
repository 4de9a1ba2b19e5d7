package mixed

import (
	"database/sql"
	"fmt"
	"net"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/dev/compat"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// A client that locks in a table with the last release goes on locking there, or is refused with that table=.
func TestOpen_staysInItsTable(t *testing.T) {
	realserver.Slow(t)
	released := buildReleased(t)
	routes := map[string]func(shop) (url string){
		"direct": func(s shop) string { return s.direct() },
		"hidden catalogue": func(s shop) string {
			s.exec("REVOKE SELECT ON pg_namespace, pg_settings FROM PUBLIC")
			return s.direct()
		},
		"PgBouncer": func(s shop) string {
			_, port, _ := net.SplitHostPort(s.server.Addr())
			pooler := realserver.PgBouncer(s.T, s.server, "ignore_startup_parameters = search_path, options",
				"[databases]", "app = host=127.0.0.1 port="+port+" dbname=postgres user=app")
			return "postgres://app@" + pooler.Addr() + "/app" + settings
		},
	}
	for name, route := range routes {
		for _, path := range compat.RolePaths {
			t.Run(name+"/"+path, func(t *testing.T) {
				t.Parallel()
				s := newShop(t, path)
				url := route(s)
				upgraded := 0
				for _, c := range compat.TableCases(path) {
					t.Run(fmt.Sprint(c.Params, c.Existing), func(t *testing.T) {
						s := shop{t, s.server, s.admin}
						s.reset(c.Existing)
						if s.upgrade(released, url+c.Params) {
							upgraded++
						}
						if !slices.Contains(c.Existing, c.Want) && c.Want != "refused" {
							s.reset(c.Existing)
							s.restartOld(released, url+c.Params)
						}
					})
				}
				if upgraded == 0 {
					t.Error("the last release has refused every case")
				}
			})
		}
	}
}

// upgrade starts a current process beside a released one. It reports whether the release accepts the URL.
func (s shop) upgrade(released version, url string) bool {
	old, refusal := released.open(s.T, "url", url)
	if refusal != "" {
		return false
	}
	old.send("try", "earlier").expect("held")
	before := s.rows()
	table := regexp.MustCompile(`(\w+\.lockstep_locks) \(earlier,`).FindStringSubmatch(before)[1]

	next, refusal := current.open(s.T, "url", url)
	if refusal != "" {
		if !strings.Contains(refusal, "table="+table) {
			s.Fatalf("the client locks in %s, but the refusal is %s", table, refusal)
		}
		url = strings.Replace(url, "&table=locks.lockstep_locks", "", 1) + "&table=" + table
		next = current.start(s.T, "url", url)
		old = released.start(s.T, "url", url) // users can add it before the rollout
	}
	if after := s.rows(); after != before {
		s.Errorf("Open has changed the tables from\n%s\nto\n%s", before, after)
	}
	next.send("try", "earlier").expect("refused")
	s.takeTurns(old, next)
	return true
}

// restartOld starts a released process after a current one, which has created the table.
func (s shop) restartOld(released version, url string) {
	next, refusal := current.open(s.T, "url", url)
	if refusal != "" {
		return
	}
	if old, refusal := released.open(s.T, "url", url); refusal == "" {
		s.takeTurns(old, next)
	}
}

// takeTurns checks that each worker excludes the other, and that the tokens grow. Unlike roll it never waits.
func (s shop) takeTurns(old, next *worker) {
	var last uint64
	for _, pair := range [][2]*worker{{old, next}, {next, old}, {old, next}} {
		token := pair[0].send("try", "idle").expect("held")
		pair[1].send("try", "idle").expect("refused")
		pair[0].send("release").expect("released")
		if token <= last {
			s.Errorf("token %d follows %d", token, last)
		}
		last = token
	}
}

// A shop is the database of a [compat.TableCase].
type shop struct {
	*testing.T
	server *realserver.PostgresServer
	admin  *sql.DB
}

func newShop(t *testing.T, rolePath string) shop {
	server := realserver.Postgres(t)
	admin, err := sql.Open("pgx", server.DSN())
	must(t, err)
	t.Cleanup(func() { _ = admin.Close() })
	s := shop{t, server, admin}
	s.exec("CREATE USER app; CREATE USER job; CREATE SCHEMA AUTHORIZATION app; CREATE SCHEMA AUTHORIZATION job; " +
		"CREATE SCHEMA shop; CREATE SCHEMA locks; GRANT ALL ON SCHEMA public, shop, locks TO PUBLIC; " +
		"ALTER ROLE app SET search_path = " + rolePath)
	return s
}

func (s shop) direct() string { return "postgres://app@" + s.server.Addr() + "/postgres" + settings }

func (s shop) exec(statements string) {
	s.Helper()
	_, err := s.admin.Exec(statements)
	must(s.T, err)
}

// reset leaves lock tables only in the given schemas, each with a row and a floor.
func (s shop) reset(schemas []string) {
	for _, table := range s.tables() {
		s.exec("DROP TABLE " + table)
	}
	for _, schema := range schemas {
		table := schema + ".lockstep_locks"
		creates, err := sqllock.Schema(sqllock.Config{Dialect: dialect.Postgres(), Table: table})
		must(s.T, err)
		s.exec(strings.Join(creates, "; ") + "; GRANT ALL ON ALL TABLES IN SCHEMA " + schema + " TO PUBLIC; " +
			"INSERT INTO " + table + " VALUES ('idle', '', 70, 0); INSERT INTO " + table + "_floor VALUES (1, 50, 0)")
	}
}

func (s shop) tables() []string {
	return strings.Fields(s.text("SELECT string_agg(schemaname || '.' || tablename, ' ' ORDER BY schemaname, tablename) " +
		"FROM pg_tables WHERE tablename LIKE 'lockstep%'"))
}

// rows returns every row of every lock table, after its table's name.
func (s shop) rows() (all string) {
	for _, table := range s.tables() {
		all += table + ": " + s.text("SELECT string_agg('"+table+" ' || t::text, ', ' ORDER BY t::text) FROM "+table+" AS t") + "\n"
	}
	return all
}

func (s shop) text(query string) string {
	var text sql.NullString
	must(s.T, s.admin.QueryRow(query).Scan(&text))
	return text.String
}
