package realdb_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	_ "github.com/go-sql-driver/mysql"
	_ "github.com/jackc/pgx/v5/stdlib"
	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/scenarios"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/runner/story"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/search"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/realdb"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

// server is a real database with an administrator's connection.
type server struct {
	store, url, addr string
	admin            *sql.DB
	kill             func()
}

func open(t testing.TB, driver, dsn string) *sql.DB {
	db, err := sql.Open(driver, dsn)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	return db
}

func postgres(t testing.TB) server {
	s := realserver.Postgres(t)
	return server{"postgres", s.DSN(), s.Addr(), open(t, "pgx", s.DSN()), s.Kill}
}

func mySQL(t testing.TB) server {
	s := realserver.MySQL(t)
	return server{"mysql", s.URL(), s.Addr(), open(t, "mysql", s.DSN()), s.Kill}
}

func (s server) exec(t *testing.T, statements ...string) {
	t.Helper()
	for _, text := range statements {
		if _, err := s.admin.Exec(text); err != nil {
			t.Fatalf("%s: %v", text, err)
		}
	}
}

func (s server) scratchDatabases(t *testing.T) (n int) {
	t.Helper()
	query := "SELECT count(*) FROM pg_database WHERE datname LIKE 'lockstep_scratch%'"
	if s.store == "mysql" {
		query = "SELECT count(*) FROM information_schema.schemata WHERE schema_name LIKE 'lockstep_scratch%'"
	}
	if err := s.admin.QueryRow(query).Scan(&n); err != nil {
		t.Fatal(err)
	}
	return n
}

func connect(t testing.TB, url string) (context.Context, *realdb.Server) {
	t.Helper()
	s, err := realdb.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Close(); err != nil {
			t.Error(err)
		}
	})
	return realdb.With(t.Context(), s), s
}

func settings(t testing.TB, text string) runner.Settings {
	t.Helper()
	sc, err := script.Parse("x.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return runner.Settings{Scenario: sc}
}

func TestBuiltIn(t *testing.T) { scenarios.Verify(t, "testdata/both") }

func TestPostgres(t *testing.T) { testServer(t, postgres(t)) }

func TestRules_rowLevelSecurity(t *testing.T) {
	s := postgres(t)
	s.exec(t, "CREATE USER modest PASSWORD 'sesame' CREATEDB")
	ctx, _ := connect(t, "postgres://modest:sesame@"+s.addr)
	_, err := settings(t, `store postgres
sql CREATE TABLE t (tenant TEXT)
sql ALTER TABLE t ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY
sql CREATE POLICY own ON t USING (tenant = current_setting('app.tenant', true))
rule empty = 0: SELECT count(*) FROM t
client A: SET app.tenant = 'a'; INSERT INTO t VALUES ('a')`).Run(ctx)
	if !errors.Is(err, runner.ErrRefused) || !strings.Contains(err.Error(), "row-level security") {
		t.Errorf("got %v", err)
	}
}

func TestMySQL(t *testing.T) {
	s := mySQL(t)
	t.Run("fraction", func(t *testing.T) { testFractionalWait(t, s.url, true) })
	t.Run("MyISAM", func(t *testing.T) {
		wantBrieflyBroken(t, s.url, "sql CREATE TABLE log (n INT) ENGINE = MyISAM\nclient A: BEGIN")
	})
	t.Run("unknown database", func(t *testing.T) {
		ctx, _ := connect(t, s.url)
		_, err := settings(t, "store mysql\nsql CREATE TABLE nowhere.t (n INT)\nclient A: work 1s").Run(ctx)
		if !errors.Is(err, runner.ErrRefused) || !strings.Contains(err.Error(), "remove that qualifier") {
			t.Errorf("got %v", err)
		}
	})
	testServer(t, s)
}

func TestMariaDB(t *testing.T) {
	m := realserver.MariaDB(t)
	url := m.URL()
	t.Run("outside", func(t *testing.T) { testOutside(t, server{store: "mysql", url: url, admin: open(t, "mysql", m.DSN())}) })
	t.Run("fraction", func(t *testing.T) { testFractionalWait(t, url, false) })
	for _, file := range []string{
		"both/unlock-before-commit", "both/early-snapshot", "both/pasted-mysql", "real/mysql", "real/lock-tables", "real/temporary-table",
	} {
		scenarios.VerifyOn(t, "testdata/"+file+".scn", url)
	}
	t.Run("a conflict ends the transaction", func(t *testing.T) {
		server{admin: open(t, "mysql", m.DSN())}.exec(t, "SET GLOBAL innodb_snapshot_isolation = ON")
		wantBrieflyBroken(t, url, `sql CREATE TABLE log (n INT)
sql CREATE TABLE t (id INT PRIMARY KEY, n INT)
sql INSERT INTO t VALUES (1, 0)
client B: at 1s UPDATE t SET n = 1
client A: BEGIN; SELECT n FROM t; work 2s; UPDATE t SET n = 2 or-continue`)
	})
}

// wantBrieflyBroken lets the file's last client add a row to the table log, remove it, and commit. Other clients must be
// able to see that row, although the client has sent BEGIN.
func wantBrieflyBroken(t *testing.T, url, file string) {
	t.Helper()
	ctx, _ := connect(t, url)
	r, err := settings(t, "store mysql\nrule empty = 0: SELECT count(*) FROM log\n"+file+
		"; INSERT INTO log VALUES (1); DELETE FROM log; COMMIT").Run(ctx)
	if err != nil || len(r.Trace.Broken()) == 0 {
		t.Errorf("the rule has not seen the row; the error is %v", err)
	}
}

func testServer(t *testing.T, s server) {
	for name, test := range map[string]func(*testing.T, server){
		"files":     func(t *testing.T, s server) { scenarios.VerifyOn(t, "testdata", s.url) },
		"unsure":    testUnsure,
		"mistakes":  testMistakes,
		"rights":    testRights,
		"outside":   testOutside,
		"woken":     testWokenCommit,
		"locked":    testLockedTable,
		"leftovers": testLeftovers,
		"search":    testSearch,
		"verdicts":  testVerdicts,
		"deadline":  testDeadline,
		"closed":    testClosedDuringSearch,
	} {
		t.Run(name, func(t *testing.T) { test(t, s) })
		if n := s.scratchDatabases(t); n != 0 {
			t.Fatalf("%s has left %d scratch databases", name, n)
		}
	}
	t.Run("killed", func(t *testing.T) { testKilled(t, s) })
}

const twoWoken = `
sql CREATE TABLE t (id INT PRIMARY KEY, n INT)
sql INSERT INTO t VALUES (1, 0)
rule order != 921: SELECT n FROM t WHERE id = 1
client H: BEGIN; UPDATE t SET n = 9 WHERE id = 1; work 50ms; COMMIT
client B: at 10ms SELECT n FROM t WHERE id = 1 FOR UPDATE
client A[2] every 1ms: at 10ms UPDATE t SET n = n * 10 + $i WHERE id = 1`

func testUnsure(t *testing.T, s server) {
	ctx, _ := connect(t, s.url)
	idle := map[string]string{"postgres": "idle_in_transaction_session_timeout", "mysql": "wait_timeout"}[s.store]
	for text, want := range map[string]string{
		twoWoken: "the result is not certain: several statements were woken at once",
		"\nsql CREATE TABLE t (made TIMESTAMP)\nclient A: INSERT INTO t VALUES (now())": "the result is not certain: now() can give another value",
		"\nclient A: SELECT 'now()'": "",
		"\nclient A: SELECT now() < '2000-01-01'": "clock stands still in a run, so a lease in now() never expires. " +
			`For a lease in a lock table that does, write "store sqlite ` + s.store,
		"\nclient A: SET " + idle + " = 60000":         idle + " runs in real time",
		twoWoken[:strings.Index(twoWoken, "client A")]: "",
	} {
		r, err := settings(t, "store "+s.store+text).Run(ctx)
		if err != nil {
			t.Fatal(err)
		}
		if got := fmt.Sprint(r.Notices()); r.MayNotRepeat() != (want != "") || !strings.Contains(got, want) {
			t.Errorf("%s\ngot %s, want %q", text, got, want)
		}
	}
}

func testMistakes(t *testing.T, s server) {
	ctx, _ := connect(t, s.url)
	const digits = "sql CREATE TABLE d (n INT)\nsql INSERT INTO d VALUES (1), (2), (3), (4), (5), (6)\n"
	for text, want := range map[string]string{
		"client A: work 1s; SELECT n FROM nowhere or-continue":                         "x.scn:2:20: the database answers: ",
		"sql CREATE TABLE\nclient A: work 1s":                                          "x.scn:2:5: the database answers: ",
		"client A: SET autocommit = 0":                                                 "write BEGIN",
		digits + "client A: SELECT 1 FROM d a, d b, d c, d e":                          "x.scn:4:11: the answer has more than 1,000 rows",
		digits + "client A: INSERT INTO d SELECT 1 FROM d a, d b, d c, d e":            "the table d has more than 1,000 rows",
		digits + "rule r = 0: SELECT n FROM d WHERE n = 0\nclient A: work 1s":          "x.scn:4:13: the rule's query returns no row",
		digits + "rule r = 0: SELECT concat('a', n) FROM d LIMIT 1\nclient A: work 1s": "which is no number",
	} {
		_, err := settings(t, "store "+s.store+"\n"+text).Run(ctx)
		if !errors.Is(err, runner.ErrRefused) || !strings.Contains(err.Error(), want) {
			t.Errorf("%s\ngot %v, want %q", text, err, want)
		}
	}
	other := map[string]string{"postgres": "mysql", "mysql": "postgres"}[s.store]
	if _, err := settings(t, "store "+other+"\nclient A: BEGIN").Run(ctx); err == nil || !strings.Contains(err.Error(), "but the URL is one of "+s.store) {
		t.Errorf("another store: %v", err)
	}
}

// The rule breaks at A's commit, although that wakes a statement which makes it hold again.
const brieflyWrong = `
sql CREATE TABLE t (id INT PRIMARY KEY, n INT)
sql INSERT INTO t VALUES (1, 0)
rule none-negative = 0: SELECT count(*) FROM t WHERE n < 0
client A: BEGIN; UPDATE t SET n = -1 WHERE id = 1; work 1s; COMMIT
client B: at 10ms UPDATE t SET n = n + 10 WHERE id = 1`

// A real MySQL does not show the data between the two commits, so the run has to say that they are not checked.
func testWokenCommit(t *testing.T, s server) {
	onServer, _ := connect(t, s.url)
	for _, ctx := range []context.Context{t.Context(), onServer} {
		r, err := settings(t, "store "+s.store+brieflyWrong).Run(ctx)
		if err != nil {
			t.Fatal(err)
		}
		unseen := ctx == onServer && s.store == "mysql"
		if strings.Contains(fmt.Sprint(r.Notices()), "not checked") != unseen || (len(r.Trace.Violations()) == 0) != unseen {
			t.Errorf("got %v and %v", r.Trace.Violations(), r.Notices())
		}
	}
}

// While a table is locked against reads, the rules on it must not slow the run, and the other rules still count.
func testLockedTable(t *testing.T, s server) {
	ctx, _ := connect(t, s.url)
	lock := map[string]string{"postgres": "BEGIN; LOCK TABLE t", "mysql": "LOCK TABLES t WRITE"}[s.store]
	limited, cancel := context.WithTimeout(ctx, 20*time.Second) // a second for each read would add up to a minute
	defer cancel()
	r, err := settings(t, "store "+s.store+`
sql CREATE TABLE t (n INT)
sql CREATE TABLE other (n INT)
rule locked = 0: SELECT count(*) FROM t
rule free < 30: SELECT count(*) FROM other
client A: `+lock+`; work 1m
client B[30] every 10ms: at 1s INSERT INTO other VALUES ($i)`).Run(limited)
	if err != nil {
		t.Fatal(err)
	}
	if got := r.Trace.Violations(); len(got) != 1 || got[0].Invariant != "free" {
		t.Errorf("got %v", got)
	}
}

// testRights runs the statements that an error suggests.
func testRights(t *testing.T, s server) {
	if s.store == "mysql" {
		s.exec(t, "CREATE USER modest@'127.0.0.1' IDENTIFIED BY 'sesame@1234'")
	} else {
		s.exec(t, "CREATE USER modest PASSWORD 'sesame@1234'")
	}
	url := s.store + "://modest:sesame@1234@" + s.addr
	_, err := realdb.Connect(t.Context(), url)
	_, grants, found := strings.Cut(fmt.Sprint(err), "can grant: ")
	if !found || strings.Contains(err.Error(), "sesame") {
		t.Fatalf("got %v", err)
	}
	s.exec(t, strings.Split(strings.TrimSuffix(grants, ";"), "; ")...)
	scenarios.VerifyOn(t, "testdata/both", url)
}

func testLeftovers(t *testing.T, s server) {
	s.exec(t, "CREATE DATABASE lockstep_scratch_killed2345_7", "CREATE DATABASE lockstep_scratch_mine")
	connect(t, s.url) // its database is in use
	_, second := connect(t, s.url)
	_, drops, _ := strings.Cut(second.Leftovers(), "run: ")
	if strings.Count(drops, "DROP") != 1 || !strings.Contains(drops, "killed2345_7") {
		t.Fatalf("got %q", second.Leftovers())
	}
	s.exec(t, drops, "DROP DATABASE lockstep_scratch_mine")
}

func testSearch(t *testing.T, s server) {
	ctx, _ := connect(t, s.url)
	report, err := search.Search(ctx, search.Subject{Settings: settings(t, "store "+s.store+twoWoken)}, search.Options{Runs: 60})
	if err != nil {
		t.Fatal(err)
	}
	if text := report.Wrapped("en", 200); report.Tried.Unjudged > 0 || !strings.Contains(text, "not certain") {
		t.Errorf("got:\n%s", text)
	}
}

// A server shows less of its sessions than the built-in database, which must not change a verdict.
func testVerdicts(t *testing.T, s server) {
	ctx, _ := connect(t, s.url)
	lock, unlock := "SELECT pg_advisory_lock(1);", "SELECT pg_advisory_unlock(1);"
	if s.store == "mysql" {
		lock, unlock = "got = SELECT GET_LOCK('job', 10); if got = 0 stop;", "SELECT RELEASE_LOCK('job');"
	}
	const table = "\nsql CREATE TABLE t (n INT)\nrule once <= 1: SELECT count(*) FROM t\nclient A[2] every 2s: "
	const insert = "n = SELECT count(*) FROM t; work 1s; if n = 0 INSERT INTO t VALUES (1);"
	for steps, want := range map[string]string{
		lock + "BEGIN;" + insert + unlock + "COMMIT": "once/*/hold",
		lock + insert + unlock:                       "once/*/lost-lock",
		lock + insert:                                "no-long-wait/*/acquire",
	} {
		subject := search.Subject{Settings: settings(t, "store "+s.store+table+steps)}
		report, err := search.Search(ctx, subject, search.Options{Only: []story.Class{story.Shift, story.Break, story.Pause}, Runs: 120})
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(report.ToAccept(), []string{want}) {
			t.Errorf("%s\nwant %s, got:\n%s", steps, want, report.Text("en"))
		}
	}
}

// The end of a search's budget must not make the server useless for the replays that follow.
func testDeadline(t *testing.T, s server) {
	ctx, _ := connect(t, s.url)
	slow := map[string]string{"postgres": "pg_sleep(2)", "mysql": "SLEEP(2)"}[s.store]
	limited, cancel := context.WithTimeout(ctx, 100*time.Millisecond)
	defer cancel()
	if _, err := settings(t, "store "+s.store+"\nclient A: SELECT "+slow).Run(limited); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("got %v", err)
	}
	if _, err := settings(t, "store "+s.store+twoWoken).Run(ctx); err != nil {
		t.Error(err)
	}
}

// searchUntil runs a search, and calls event after a few stories.
func searchUntil(t *testing.T, ctx context.Context, s server, event func()) error {
	calls := 0
	progress := func(search.Tried, int, bool) {
		calls++
		if calls == 5 {
			event()
		}
	}
	holds := strings.Replace(twoWoken, "!= 921", ">= 0", 1) // a broken rule could end the search before the event
	subject := search.Subject{Settings: settings(t, "store "+s.store+holds)}
	_, err := search.Search(ctx, subject, search.Options{Runs: 100, Progress: progress})
	return err
}

// After Ctrl-C, the command line closes the server although runs may still be under way.
func testClosedDuringSearch(t *testing.T, s server) {
	ctx, db := connect(t, s.url)
	err := searchUntil(t, ctx, s, func() {
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	if !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}

func testKilled(t *testing.T, s server) {
	url := s.store + "://modest:sesame@1234@" + s.addr
	db, err := realdb.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	errSearch := searchUntil(t, realdb.With(t.Context(), db), s, s.kill)
	errClose := db.Close()
	_, errConnect := realdb.Connect(t.Context(), url)
	for _, err := range []error{errSearch, errClose, errConnect} {
		if !errors.Is(err, realdb.ErrServer) || strings.Contains(err.Error(), "sesame") || strings.Contains(err.Error(), "\n") {
			t.Errorf("got %v", err)
		}
	}
	if !strings.Contains(fmt.Sprint(errClose), "DROP DATABASE") {
		t.Errorf("closing does not say what is left: %v", errClose)
	}
}

func TestConnect_pooler(t *testing.T) {
	pg := realserver.Postgres(t)
	const lenient = "ignore_startup_parameters = synchronous_commit, client_min_messages, lock_timeout, statement_timeout, " +
		"idle_in_transaction_session_timeout"
	for _, setting := range []string{"", lenient, lenient + "\n[databases]\n* = host=127.0.0.1 user=postgres port=" + pg.Addr()[len("127.0.0.1:"):]} {
		s, err := realdb.Connect(t.Context(), realserver.PgBouncer(t, pg, setting).DSN())
		if err == nil {
			t.Errorf("%q is accepted; closing: %v", setting, s.Close())
		} else if !errors.Is(err, realdb.ErrServer) || !strings.Contains(err.Error(), "pooler such as PgBouncer") {
			t.Errorf("%q: got %v", setting, err)
		}
	}
}

func TestConnect_postgresParameters(t *testing.T) {
	url := realserver.Postgres(t).DSN()
	for parameter, want := range map[string]string{
		"sslmod=require":                         "unknown or unsupported parameter sslmod",
		"gssencmode=require":                     "unknown or unsupported parameter gssencmode",
		"options=-c%20lock_timeout%3D1s":         "does not pass on options=",
		"application_name=mine&keepalives=1":     "<nil>",
		"gssencmode=disable&connect_timeout=100": "<nil>",
	} {
		s, err := realdb.Connect(t.Context(), url+"&"+parameter)
		if err == nil {
			err = s.Close()
		}
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %s", parameter, err, want)
		}
	}
}

func TestConnect_silentServer(t *testing.T) {
	realserver.Slow(t)
	for _, store := range []string{"postgres", "mysql"} {
		t.Run(store, func(t *testing.T) {
			t.Parallel()
			silent, err := net.Listen("tcp", "127.0.0.1:0")
			if err != nil {
				t.Fatal(err)
			}
			defer silent.Close()
			_, err = realdb.Connect(t.Context(), store+"://me:sesame-1234@"+silent.Addr().String())
			if want := "the database does not answer"; fmt.Sprint(err) != want {
				t.Errorf("got %v, want %s", err, want)
			}
		})
	}
}

func TestManual_example(t *testing.T) {
	page, err := os.ReadFile("../../../../docs/reference/sql.md")
	file, errFile := os.ReadFile("testdata/both/unlock-before-commit.scn")
	if err != nil || errFile != nil || !slices.Contains(strings.Split(string(page), "```"), "\n"+string(file)) {
		t.Errorf("the page's example differs from the tested file: %v, %v", err, errFile)
	}
}

// BenchmarkSearch measures the search on the manual's example.
func BenchmarkSearch(b *testing.B) {
	text, err := os.ReadFile("testdata/both/unlock-before-commit.scn")
	if err != nil {
		b.Fatal(err)
	}
	run := func(b *testing.B, ctx context.Context, store string) {
		subject := search.Subject{Settings: settings(b, strings.Replace(string(text), "redis mysql", "redis "+store, 1))}
		subject.Settings.Variant = "unique-key" // no story is spent on shrinking a finding
		stories := 0
		for b.Loop() {
			report, err := search.Search(ctx, subject, search.Options{Runs: 500})
			if err != nil {
				b.Fatal(err)
			}
			stories += report.Tried.Runs()
		}
		b.ReportMetric(float64(stories)/b.Elapsed().Seconds(), "stories/s")
	}
	b.Run("built-in", func(b *testing.B) { run(b, b.Context(), "mysql") })
	for name, start := range map[string]func(testing.TB) server{"postgres": postgres, "mysql": mySQL} {
		b.Run(name, func(b *testing.B) {
			ctx, _ := connect(b, start(b).url)
			run(b, ctx, name)
		})
	}
}

// The rows of a locked table are not shown, but the crash still comes between two writes.
func TestSearch_halfDoneInLockedTable(t *testing.T) {
	ctx, _ := connect(t, mySQL(t).url)
	file, err := os.ReadFile("testdata/real/lock-tables.scn")
	if err != nil {
		t.Fatal(err)
	}
	subject := search.Subject{Settings: settings(t, string(file))}
	report, err := search.Search(ctx, subject, search.Options{Only: []story.Class{story.Crash}, Faults: 1})
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(report.ToAccept(), []string{"no-twins/*/half-done"}) {
		t.Errorf("got:\n%s", report.Text("en"))
	}
}

func TestSearch_severalRows(t *testing.T) {
	ctx, _ := connect(t, postgres(t).url)
	for _, c := range []struct {
		steps, otherOrder string
		want              search.Result
	}{
		{"SELECT id FROM t ORDER BY id FOR UPDATE", "id DESC", search.Inconclusive},
		{"WITH x AS (SELECT id FROM t ORDER BY id FOR UPDATE) SELECT count(*) FROM x", "id DESC", search.Inconclusive},
		{"SELECT id FROM t ORDER BY id FOR SHARE", "id DESC", search.NothingFound},
		{"BEGIN; SELECT id FROM t ORDER BY id FOR UPDATE; UPDATE t SET n = 1; COMMIT", "id", search.NothingFound},
	} {
		subject := search.Subject{Settings: settings(t, `store postgres
sql CREATE TABLE t (id INT PRIMARY KEY, n INT)
sql INSERT INTO t VALUES (1, 0), (2, 0)
check no-conflict-error
client A: `+c.steps+"\nclient B: "+strings.Replace(c.steps, "BY id", "BY "+c.otherOrder, 1)+"\n")}
		report, err := search.Search(ctx, subject, search.Options{Only: []story.Class{story.Shift, story.Pause}, AfterCore: 1})
		if err != nil {
			t.Fatal(err)
		}
		if report.Result() != c.want {
			t.Errorf("%s: got %s:\n%s", c.steps, report.Result(), report.Text("en"))
		}
	}
}
