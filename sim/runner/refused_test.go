package runner_test

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
)

func runAll(t *testing.T, text string) ([]*runner.Result, error) {
	t.Helper()
	sc, err := script.Parse("f.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return runner.Settings{Scenario: sc}.RunAll(t.Context())
}

// wantLines checks that each line of an error contains the parts of one want, which "…" separates.
func wantLines(t *testing.T, err error, want ...string) {
	t.Helper()
	if !errors.Is(err, runner.ErrRefused) {
		t.Fatalf("got %v, want refusals", err)
	}
	matches := func(line, want string) bool {
		return !slices.ContainsFunc(strings.Split(want, "…"), func(part string) bool { return !strings.Contains(line, part) })
	}
	if !slices.EqualFunc(strings.Split(err.Error(), "\n"), want, matches) {
		t.Errorf("got\n%v\nwant\n%s", err, strings.Join(want, "\n"))
	}
}

func TestRun_refusesPayoutAtOnce(t *testing.T) {
	text, err := os.ReadFile("testdata/payout-as-typed.txt")
	if err != nil {
		t.Fatal(err)
	}
	_, err = runAll(t, string(text))
	wantLines(t, err, ":5:…--database postgres://…a foreign key: drop each REFERENCES", ":20:…INSERT …SELECT: read the values first…(also on lines 30, 40)")
	followed := strings.NewReplacer(" REFERENCES settlements(id)", "",
		"INSERT INTO payouts (settlement_id, amount) SELECT id, amount FROM settlements WHERE id = 881",
		"due = SELECT amount FROM settlements WHERE id = 881; INSERT INTO payouts (settlement_id, amount) VALUES (881, $due)")
	if _, err := runAll(t, followed.Replace(string(text))); err != nil {
		t.Errorf("after following the advice: %v", err)
	}
}

func TestRun_refusesAfterRefusedSchema(t *testing.T) {
	_, err := runAll(t, `title t
store mysql
sql CREATE TABLE a (id BINARY(16) PRIMARY KEY, n INT NOT NULL CHECK (n > 0) DEFAULT 1, doc JSON, FOREIGN KEY (n) REFERENCES b (n))
sql INSERT INTO a (id) VALUES ('x')
sql CREATE TABLE b AS SELECT 1
sql CREATE TABLE c (n INT)
sql ALTER TABLE c ADD COLUMN late INT when variant=two
rule r <= 1: SELECT avg(n) FROM b GROUP BY n
variant one
variant two
client A when variant=one: SELECT doc, n FROM a; SELECT nn FROM a; INSERT INTO b VALUES (1, 2)
client A when variant=two: UPDATE c SET late = 1; SELECT 1 FROM c JOIN b ON true FOR SHARE
`)
	wantLines(t, err,
		":3:…--database mysql://…a key on the column id", ":3:…CHECK: drop it", ":3:…a foreign key", `:5:…"AS" here`, ":7:…ALTER: write the table's final form",
		":8:…avg(): read sum()", ":8:…GROUP BY", ":11:…reads the column doc", ":11:…no column nn",
		":12:…JOIN: use one table", ":12:…FOR SHARE: write FOR UPDATE")
}

func TestRunAll_refusesDuringEachRun(t *testing.T) {
	_, err := runAll(t, `title t
store postgres
sql CREATE TABLE t (m NUMERIC(3,1))
sql INSERT INTO t VALUES (99.9), (1)
variant one
variant two
client A when variant=one: UPDATE t SET m = m + 0.05 WHERE m > 1
client A when variant=two: m = SELECT m FROM t
`)
	wantLines(t, err, ":7:…--database postgres://…99.95 may not fit the column m: widen", ":8:…no ORDER BY")
}

func TestRun_decimals(t *testing.T) {
	for _, store := range []string{"postgres", "mysql"} {
		results, err := runAll(t, `title t
store `+store+`
sql CREATE TABLE t (id INT PRIMARY KEY, m DECIMAL(6,2), at TIMESTAMP DEFAULT now())
sql INSERT INTO t (id, m) VALUES (1, 0.1), (2, 0.2)
rule covered >= 0: SELECT sum(m) FROM t
variant v expect violation covered
client A:
    BEGIN; all = SELECT sum(m) FROM t; if all != 0.3 stop;
    SELECT m FROM t WHERE id = 1 FOR UPDATE; work 1s;
    UPDATE t SET m = m - $all - 0.015, at = now() WHERE id = 1; COMMIT
client B: at 500ms SELECT m FROM t WHERE id = 1 FOR UPDATE NOWAIT
expect A.SELECT.reply = 0.30
expect B.SELECT = busy
expect value covered at 500ms > 0
expect value covered at end = -0.020
`)
		if err != nil {
			t.Fatal(err)
		}
		r := results[0]
		golden := strings.Join(runner.Golden(r.Trace), "\n")
		if !r.OK() || !strings.Contains(golden, "t#1=-0.22 ") {
			t.Errorf("%s: %v\n%s", store, r.Expects, golden)
		}
	}
}
