package runner

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/realdb"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

const payouts = `sql CREATE TABLE t (id INT PRIMARY KEY, s TEXT, n INT, ok BOOLEAN)
sql INSERT INTO t VALUES (1, 'new', 5, TRUE), (2, 'new', NULL, FALSE)
`

// keptIn lists the variables that a run sets, in order.
func keptIn(tr *trace.Trace) string {
	var all []trace.Variable
	for step := 1; step <= tr.Len(); step++ {
		all = append(all, tr.Event(step).AllKept()...)
	}
	return strings.Trim(fmt.Sprint(all), "[]")
}

func TestRun_severalVariablesAndNullTests(t *testing.T) {
	const tests = "; if a IS NULL missing = SELECT 1; if a IS NOT NULL found = SELECT 1"
	const abort = "BEGIN; INSERT INTO t (id) VALUES (1) or-continue; "
	for steps, want := range map[string]string{
		"a, b, c = SELECT s, n, ok FROM t WHERE id = 1; d = SELECT $b + $c": "a = 'new' b = 5 c = 1 d = 6",
		"a, b = SELECT * FROM t WHERE id = 1" + tests:                       "a = 1 b = 'new' found = 1",
		"b, a = SELECT s, n FROM t WHERE id = 2" + tests:                    "b = 'new' a = NULL missing = 1",
		"b, a = SELECT s, n FROM t WHERE id = 3" + tests:                    "b = NULL a = NULL missing = 1",
		abort + "b, a = SELECT 1, 2 or-continue; ROLLBACK" + tests:          "b = NULL a = NULL missing = 1",
		abort + "b, a = SELECT 1, 2; ROLLBACK" + tests:                      "b = NULL a = NULL",
		"b, a = SELECT 1, 0; if a = 1 b, a = SELECT 2, 2" + tests:           "b = 1 a = 0 found = 1",
		"b = SELECT 1; if b = 0 a = SELECT 2" + tests:                       "b = 1 missing = 1",
		"a = SELECT s, id FROM t":                                           "a = 'new'",

		// A refusal skips the query, which is no reason to stop or to work without the lock.
		"a, b = SELECT 1, 2; after 1s try; a, b = SELECT 3, 4; if b IS NULL stop; if b IS NULL c = SELECT 1; " +
			"try on=other; if b IS NULL d = SELECT 1": "a = 1 b = 2 d = 1",
	} {
		text := "store redis postgres\nlock lock other\nuntil 5s\n" + payouts + "client H: acquire\nclient A: " + steps
		if got := keptIn(runDefault(t, text, Settings{})); got != want {
			t.Errorf("%s\ngot  %s\nwant %s", steps, got, want)
		}
	}
}

func TestRun_variableWithoutDefiniteValue(t *testing.T) {
	for steps, want := range map[string]string{
		"a, b, c = SELECT s, n FROM t WHERE id = 1":          "fewer columns than the step has variables, so nothing sets c",
		"a, b = SELECT s FROM t WHERE id = 3 or-continue":    "fewer columns than the step has variables, so nothing sets b",
		"a, b, c = SELECT s, id, n FROM t":                   "no ORDER BY says which of them sets b",
		"a, b = SELECT 1, 'x'; SELECT n FROM t WHERE n = $b": "a text in the place of",
	} {
		_, err := Settings{Scenario: parse(t, "store postgres\n"+payouts+"client A: "+steps)}.Run(t.Context())
		if err == nil || !strings.Contains(err.Error(), want) || !strings.Contains(err.Error(), "test.scn:4:") {
			t.Errorf("%s: got %v, want %q", steps, err, want)
		}
	}
}

func TestRun_severalVariablesOnPostgres(t *testing.T) {
	server, err := realdb.Connect(t.Context(), realserver.Postgres(t).DSN())
	if err != nil {
		t.Fatal(err)
	}
	defer server.Close()
	const claim = "a, b = UPDATE t SET s = 'paid' WHERE id = 1 AND s = 'new' RETURNING s, n; "
	for steps, want := range map[string]string{
		claim + claim + "if b IS NULL c, d = SELECT ok, n FROM t WHERE id = 2": "a = 'paid' b = 5 a = NULL b = NULL c = 0 d = NULL",
		"a, b = DELETE FROM t RETURNING id":                                    "has variables, so nothing sets b",
		"a, b = WITH x AS (SELECT 1) DELETE FROM t":                            "no columns, so nothing sets b",
	} {
		sc := parse(t, "store postgres\n"+payouts+"client A: "+steps)
		r, err := Settings{Scenario: sc}.Run(realdb.With(t.Context(), server))
		got := fmt.Sprint(err)
		if err == nil {
			got = keptIn(r.Trace)
		}
		if !strings.HasSuffix(got, want) {
			t.Errorf("%s\ngot  %s\nwant %s", steps, got, want)
		}
	}
}
