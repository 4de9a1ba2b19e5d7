package schedule_test

import (
	"cmp"
	"fmt"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/realdb"
)

func TestCause_postgres(t *testing.T) {
	testCauses(t, "postgres", realserver.Postgres(t, "fsync=off").DSN())
}

func TestCause_mySQL(t *testing.T) { testCauses(t, "mysql", realserver.MySQL(t).URL()) }

// In each case, A reads, B writes and pays, and then A pays too. want is the answer that B has given A's read, or "" if
// that read is not to blame.
func testCauses(t *testing.T, store, url string) {
	server, err := realdb.Connect(t.Context(), url)
	if err != nil {
		t.Fatal(err)
	}
	defer func() {
		if err := server.Close(); err != nil {
			t.Error(err)
		}
	}()
	const (
		add  = "INSERT INTO t VALUES (4, 40, 0)"
		move = "UPDATE t SET rating = 0 WHERE id = 1" // on PostgreSQL, behind the other rows
	)
	for name, c := range map[string]struct{ read, write, want string }{
		"LIMIT":                      {"SELECT n FROM t WHERE id = 1 LIMIT 1", "UPDATE t SET n = 9 WHERE id = 1", "9"},
		"variable LIMIT":             {"SELECT n FROM t WHERE id = $one LIMIT $one", "UPDATE t SET n = 9 WHERE id = 1", "9"},
		"locking read":               {"SELECT n FROM t WHERE id = 1 LIMIT 1 FOR SHARE", "UPDATE t SET n = 9 WHERE id = 1", "9"},
		"leading comment":            {"/* load T */ SELECT n FROM t WHERE id = 1", "/* save T */ UPDATE t SET n = 9 WHERE id = 1", "9"},
		"no row yet":                 {"SELECT 1 AS one FROM t WHERE id = 4 LIMIT 1", add, "1"},
		"last row":                   {"SELECT n FROM t ORDER BY n DESC LIMIT 1", add, "40"},
		"one of several":             {"SELECT id FROM t WHERE rating = 0 LIMIT 1", "UPDATE t SET rating = 1 WHERE id = 1", "2"},
		"derived table":              {"SELECT MAX(n) + 1 FROM (SELECT n FROM t) s", add, "41"},
		"scalar subquery":            {"SELECT (SELECT count(*) FROM t)", add, "4"},
		"EXISTS":                     {"SELECT CASE WHEN EXISTS (SELECT 1 FROM t WHERE id = 4 LIMIT 1) THEN 7 ELSE 0 END", add, "7"},
		"moved row":                  {"SELECT n FROM t LIMIT 1", move, ""},
		"moved among ties":           {"SELECT n FROM t ORDER BY rating LIMIT 1", "UPDATE t SET n = 10 WHERE id = 1", ""},
		"moved in a subquery":        {"SELECT sum(n) FROM (SELECT n FROM t LIMIT 2) s", move, ""},
		"moved, and another changed": {"SELECT n FROM t LIMIT 1", move + "; UPDATE t SET n = 21 WHERE id = 2", ""},
		"another row added":          {"SELECT n FROM t LIMIT 1", "BEGIN; " + add + "; UPDATE t SET n = n WHERE id < 4; COMMIT", ""},
	} {
		t.Run(name, func(t *testing.T) {
			steps := fmt.Sprintf("client A: one = SELECT 1; x = %s; at 2s INSERT INTO paid VALUES (1)\nclient B: at 1s %s; INSERT INTO paid VALUES (2)",
				c.read, c.write)
			if got := newerAnswer(t, server, store, steps); got != c.want {
				t.Errorf("got %q, want %q", got, c.want)
			}
		})
	}
	t.Run("unique key", func(t *testing.T) {
		const steps = "check no-conflict-error\nclient W[2] every 1s: x = SELECT id FROM t WHERE id = 4 LIMIT 1; " +
			"work 2s; if x IS NULL " + add
		if got := newerAnswer(t, server, store, steps); got != "4" {
			t.Errorf("got %q", got)
		}
	})
	t.Run("old snapshot", func(t *testing.T) {
		for read, want := range map[string]string{"SELECT n FROM t WHERE id = 3 LIMIT 1": "9", "SELECT n FROM t LIMIT 1": ""} {
			steps := "param isolation=repeatable-read\n" +
				"client A: BEGIN; SELECT id FROM t WHERE id = 2; at 2s x = " + read + "; INSERT INTO paid VALUES (1); COMMIT\n" +
				"client B: at 1s " + move + "; UPDATE t SET n = 9 WHERE id = 3; INSERT INTO paid VALUES (2)"
			if got := newerAnswer(t, server, store, steps); got != want {
				t.Errorf("%s: got %q, want %q", read, got, want)
			}
		}
	})
}

// newerAnswer runs some clients on a tape, and returns the answer that their stale read has missed, or "".
func newerAnswer(t *testing.T, server *realdb.Server, store, clients string) string {
	t.Helper()
	sc := parse(t, "x.scn", "store "+store+`
sql CREATE TABLE t (id INT PRIMARY KEY, n INT, rating INT)
sql CREATE TABLE paid (id INT)
sql INSERT INTO t VALUES (1, 10, 0), (2, 20, 0), (3, 30, 0)
rule once <= 1: SELECT count(*) FROM paid
`+clients)
	result, err := runner.Settings{Scenario: sc}.Run(realdb.WithTape(t.Context(), realdb.NewTape(server)))
	if err != nil {
		t.Fatal(err)
	}
	stale := inspect.CauseOf(result.Trace, result.Trace.Violations()[0].Step).Stale
	if stale == nil {
		return ""
	}
	return cmp.Or(stale.Now, stale.Read.Answer().Latest)
}
