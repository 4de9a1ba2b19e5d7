package runner

import (
	"strings"
	"testing"
)

// A file that follows the built-in database's advice must run. Each case makes the edits that the advice names.
func TestRun_adviceLeadsToNoRefusal(t *testing.T) {
	const twoLines = "A1: SELECT GET_LOCK('job1', 1)\nclient A2: SELECT GET_LOCK('job2', 1)"
	for _, c := range []struct {
		store, columns, client, advice string
		edits                          []string // alternately the old and the new text
	}{
		{
			"mysql", "id INT", "A[2]: SELECT GET_LOCK(CONCAT('job', $i), 1)", `a "client" line of its own`,
			[]string{"A[2]: SELECT GET_LOCK(CONCAT('job', $i), 1)", twoLines},
		},
		{
			"mysql", "id INT", "A[2]: SELECT GET_LOCK($i, 1)", `a "client" line of its own`,
			[]string{"A[2]: SELECT GET_LOCK($i, 1)", twoLines},
		},
		{
			"postgres", "s TEXT", "A: SELECT 1 FROM t WHERE s = CONCAT('a', 1)", "write its result as a constant",
			[]string{"CONCAT('a', 1)", "'a1'"},
		},
		{
			"postgres", "k UUID", "A[2]: INSERT INTO t VALUES (gen_random_uuid())", "make the column a BIGINT, and write",
			[]string{"UUID", "BIGINT", "gen_random_uuid()", "$i"},
		},
		{
			"postgres", "id INT GENERATED ALWAYS AS IDENTITY PRIMARY KEY", "A[2]: SELECT lastval()", "make the id a plain BIGINT",
			[]string{"INT GENERATED ALWAYS AS IDENTITY", "BIGINT", "SELECT lastval()", "INSERT INTO t VALUES ($i)"},
		},
		{
			"postgres", "at TIME", "A: INSERT INTO t VALUES (now())", "TIME: make the column a TIMESTAMP",
			[]string{"TIME", "TIMESTAMP"},
		},
		{
			"mysql", "at DATETIME, KEY (at)", "A: INSERT INTO t VALUES ('2027-01-01')", "use a BIGINT with constants",
			[]string{"DATETIME", "BIGINT", "'2027-01-01'", "20270101"},
		},
		{
			"postgres", "n INT", "A: INSERT INTO t VALUES ('5'::int)", "leave it out, and write a number without quotes",
			[]string{"'5'::int", "5"},
		},
		{"postgres", "n INT", "A: SELECT pg_sleep(1)", `"work 1s"`, []string{"SELECT pg_sleep(1)", "work 1s"}},
		{
			"postgres", "m INT, n INT", "A: INSERT INTO t SELECT 1, 2", "VALUES ($a, $b)",
			[]string{"INSERT INTO t SELECT 1, 2", "a, b = SELECT 1, 2; INSERT INTO t VALUES ($a, $b)"},
		},
	} {
		text := "store " + c.store + "\nsql CREATE TABLE t (" + c.columns + ")\nclient " + c.client
		if _, err := (Settings{Scenario: parse(t, text)}).Run(t.Context()); err == nil || !strings.Contains(err.Error(), c.advice) {
			t.Errorf("%s: got %v, want %q", c.client, err, c.advice)
		}
		edited := strings.NewReplacer(c.edits...).Replace(text)
		if _, err := (Settings{Scenario: parse(t, edited)}).Run(t.Context()); err != nil {
			t.Errorf("%s, as advised: %v", c.client, err)
		}
	}
}
