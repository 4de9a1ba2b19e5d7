package schedule

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
)

// withFix returns a puzzle whose variant "fix" has some steps, and further lines. A and B are C1 and C2.
func withFix(store, fix string, lines ...string) string {
	return `store ` + store + `
sql CREATE TABLE t (id INT PRIMARY KEY, n INT)
sql CREATE TABLE done (who INT)
sql INSERT INTO t VALUES (1, 0), (2, 0), (3, 1)
rule once <= 1: SELECT count(*) FROM done
puzzle goal once
variant bug
variant fix
client C[2] every 1s when variant=fix: ` + fix + `
client C[2] every 1s when variant=bug: ` + checkThenInsert + `
puzzle moves: order
` + strings.Join(lines, "\n") + "\n"
}

const (
	setAndCount = "x = UPDATE t SET n = 0 WHERE id = 3; if x = 1 INSERT INTO done VALUES ($i)"
	guarded     = "x = UPDATE t SET n = 0 WHERE id = 3 AND n = 1; if x = 1 INSERT INTO done VALUES ($i)"
)

const oneDefault = `store postgres
sql CREATE TABLE t (id INT PRIMARY KEY, chosen BOOLEAN)
sql INSERT INTO t VALUES (1, false), (2, false), (3, true)
rule one <= 1: SELECT count(*) FROM t WHERE chosen
variant bug
variant fix
client C[2] every 1s when variant=bug: UPDATE t SET chosen = false WHERE chosen; UPDATE t SET chosen = true WHERE id = $i
client C[2] every 1s when variant=fix: UPDATE t SET chosen = (id = $i) WHERE chosen OR id = $i
puzzle goal one
puzzle moves: crash
`

// verdictOnFix returns the lines about the variant "fix" and a $, or the refusal.
func verdictOnFix(ctx context.Context, t *testing.T, text string) string {
	t.Helper()
	return linesOfFix(Solver{}.Solve(ctx, parse(t, text)))
}

func linesOfFix(s *Solution, err error) string {
	if err != nil {
		return err.Error()
	}
	return strings.Join(fixOf(s).VerdictLines(), "\n") + "$"
}

func fixOf(s *Solution) SolvedVariant {
	return slicex.Find(s.Variants, func(v SolvedVariant) bool { return v.Variant == "fix" })
}

func TestSplit_winsWhereWholeStatementsHold(t *testing.T) {
	solver := Solver{Cache: t.TempDir()}
	for _, source := range []string{"search", "cache"} {
		s, err := solver.Solve(t.Context(), parse(t, oneDefault))
		if err != nil {
			t.Fatal(err)
		}
		if want := []string{"bug false abab", "fix false abab"}; !slices.Equal(wins(s), want) {
			t.Fatalf("%s: got %q, want %q", source, wins(s), want)
		}
		if whole, split := boardAfter(s, 0, "a"), boardAfter(s, 1, "a"); strings.Contains(whole, "commits") ||
			!strings.Contains(split, "> 2 rows|the server commits that|one = 1|t#1: chosen = false") {
			t.Errorf("%s: the boards show\n%s\n%s", source, whole, split)
		}
		win, err := s.Variants[1].Board.Win(t.Context(), "abab")
		if err != nil {
			t.Fatal(err)
		}
		saved, err := runner.Settings{Scenario: parse(t, win.Test("attack"))}.Run(t.Context())
		if err != nil || !saved.OK() || len(saved.Trace.Broken()) == 0 {
			t.Fatalf("%s: the saved win does not replay: %v\n%s", source, err, win.Test("attack"))
		}
		o := inspect.CauseOf(saved.Trace, saved.Trace.Violations()[0].Step).Overlap
		if o == nil || o.Write.Peer != "A" || o.Sent.Actor != "B" || o.Sent.Request().Name != "UPDATE" {
			t.Errorf("%s: the cause has the overlap %+v", source, o)
		}
	}
}

func TestSplit_onlyStepsBeforeACommit(t *testing.T) {
	b := solve(t, oneDefault).Variants[1].Board
	for _, moves := range []string{"a", "b", "aba"} { // in the last, B has waited
		for _, key := range []string{puzzle.Wait, puzzle.Crash} {
			if _, err := b.Replay(t.Context(), moves+key); err == nil {
				t.Errorf("%q is possible", moves+key)
			}
		}
	}
	if _, err := b.Replay(t.Context(), "bb"+puzzle.Crash); err != nil {
		t.Errorf("after the commit: %v", err)
	}
}

// sharedVerdicts are the same on the built-in database and on a server.
var sharedVerdicts = []struct{ name, file, want string }{
	{"guarded write", withFix("postgres", guarded), "breaks fix at READ COMMITTED$"},
	{"both counts", withFix("mysql", guarded), "breaks fix at REPEATABLE READ$"},
	{"named level", withFix("mysql", guarded, "param isolation=read-committed"), "breaks fix at READ COMMITTED$"},
	{
		"level of a step", withFix("postgres", "BEGIN ISOLATION LEVEL REPEATABLE READ; "+guarded+"; COMMIT"),
		"breaks fix at READ COMMITTED or the level that a step sets$",
	},
	{"relies on changed rows", withFix("mysql", setAndCount), `"param row-count=changed". With matched rows, this order breaks it:

  A: UPDATE t SET n = 0 WHERE id = 3 → 1 row
  A: INSERT INTO done VALUES (1) → 1 row
  B: UPDATE t SET n = 0 WHERE id = 3 → 1 row
  B: INSERT INTO done VALUES (2) → 1 row`},
	{"says changed", withFix("mysql", setAndCount, "param row-count=changed"), "no order of these moves breaks fix"},
	{"says matched", withFix("mysql", setAndCount, "param row-count=matched"), "fix falls to"},
	{
		"write that always fails", withFix("postgres", "INSERT INTO t VALUES ($i + 2, 0); INSERT INTO done VALUES ($i)"),
		"\n  A's INSERT in line 9 is sent, but succeeds in no order.$",
	},
	{
		"write that fails for the second", withFix("postgres", "INSERT INTO t VALUES (4, 0); INSERT INTO done VALUES (1)"),
		"breaks fix at READ COMMITTED$",
	},
	{
		"locking read", withFix("postgres", "x = SELECT n FROM t WHERE id = 1 FOR UPDATE NOWAIT or-continue; "+
			"if x IS NULL INSERT INTO done VALUES (1), (2)"), "but falls to",
	},
	{"ignored timeout", withFix("mysql", ignoresTimeout), `line 9 waits with a timeout, which never runs out: "puzzle moves: freeze"`},
	{"that timeout tried", strings.Replace(withFix("mysql", ignoresTimeout), ": order", ": freeze", 1), "but falls to"},
	{
		"wait without a timeout", withFix("postgres", "BEGIN; SELECT pg_advisory_xact_lock(1); "+checkThenInsert+"; COMMIT"),
		"breaks fix at READ COMMITTED$",
	},
}

const (
	checkThenInsert = "x = SELECT count(*) FROM done; if x = 0 INSERT INTO done VALUES ($i)"
	ignoresTimeout  = "SELECT GET_LOCK('k', 1); " + checkThenInsert + "; SELECT RELEASE_LOCK('k')"
)

func TestSolve_qualifiedVerdicts(t *testing.T) {
	sweep.Wide(t)
	for _, c := range sharedVerdicts {
		t.Run(c.name, func(t *testing.T) {
			quick := linesOfFix(Solver{}.Verdicts(t.Context(), parse(t, c.file)))
			if got := verdictOnFix(t.Context(), t, c.file); !strings.Contains(got, c.want) || !strings.Contains(quick, c.want) {
				t.Errorf("got %s\nand quickly %s\nwant %s", got, quick, c.want)
			}
		})
	}
}

func TestSolve_judgedGoesOnAfterARefusal(t *testing.T) {
	text := withFix("mysql", setAndCount, "variant last", "client C[2] when variant=last: "+guarded)
	var judged []string
	solver := Solver{Judged: func(v SolvedVariant) { judged = append(judged, fmt.Sprint(v.Variant, " ", v.Win)) }}
	_, err := solver.Solve(t.Context(), parse(t, text))
	if want := []string{"bug abab", "last "}; err == nil || OtherSearchMayPass(t.Context(), err) || !slices.Equal(judged, want) {
		t.Errorf("got %q and %v, want %q and a refusal", judged, err, want)
	}
}

func TestOnServer_split_postgres(t *testing.T) {
	const writing = "sql CREATE FUNCTION add() RETURNS INT LANGUAGE sql AS " +
		"$$ INSERT INTO done SELECT 1 WHERE NOT EXISTS (SELECT FROM done) RETURNING 1 $$"
	const procedure = "sql CREATE PROCEDURE p() LANGUAGE sql AS $$ UPDATE t SET n = 0 $$"
	const insert, deferred = "INSERT INTO done VALUES ($i)", `sql CREATE FUNCTION only_one() RETURNS trigger LANGUAGE plpgsql AS
    $$ BEGIN IF (SELECT count(*) FROM done) > 1 THEN RAISE 'taken'; END IF; RETURN NULL; END $$
sql CREATE CONSTRAINT TRIGGER late AFTER INSERT ON done DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION only_one() when variant=fix`
	pg := realserver.Postgres(t, "fsync=off")
	ctx, _ := connect(t, pg.DSN())
	testSharedVerdicts(ctx, t, "postgres")
	t.Run("no shortcuts", func(t *testing.T) {
		sc := parse(t, withFix("postgres", "SELECT md5('x'); "+checkThenInsert))
		s, err := Solver{}.Solve(ctx, sc)
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.ToLower(strings.Join(s.ScopeLines(sc), "\n")); strings.Count(got, `because of "md5`) != 1 {
			t.Error(got)
		}
	})
	for name, c := range map[string]struct{ file, want string }{
		"function":                     {withFix("postgres", "SELECT add()", writing), "falls to a b a b"},
		"function in a view":           {withFix("postgres", "SELECT * FROM v", writing, "sql CREATE VIEW v AS SELECT add()"), "falls to a b a b"},
		"CALL":                         {withFix("postgres", "CALL p()", procedure), "commit of CALL p(), because a procedure can commit"},
		"CALL after BEGIN":             {withFix("postgres", "BEGIN; CALL p(); COMMIT", procedure), "no order"},
		"deferred trigger":             {withFix("postgres", insert, deferred), "a deferred trigger can run there"},
		"deferred trigger after BEGIN": {withFix("postgres", "BEGIN; "+insert+"; COMMIT", deferred), "commit of COMMIT, because a deferred"},
		"deferred trigger as advised":  {withFix("postgres", "BEGIN; "+insert+"; SET CONSTRAINTS ALL IMMEDIATE; COMMIT", deferred), "falls to"},
		"view with an effect": { // if lockstep repeated a query after the other client's commit, the next would skip a number
			withFix("postgres", "BEGIN; me = SELECT $i FROM t WHERE id = 1; if me = 1 SELECT n FROM v; if me = 2 INSERT INTO done VALUES (2); "+
				"if me = 1 y = SELECT n FROM v; if y > 2 INSERT INTO done VALUES (1); COMMIT", "param isolation=repeatable-read",
				"sql CREATE SEQUENCE s", "sql CREATE VIEW v AS SELECT nextval('s') AS n"), "no order",
		},
		"deferred key": {
			withFix("postgres", "INSERT INTO once VALUES (1); INSERT INTO done VALUES ($i)",
				"sql CREATE TABLE once (n INT UNIQUE DEFERRABLE INITIALLY DEFERRED)"), "breaks fix at READ COMMITTED$",
		},
	} {
		t.Run(name, func(t *testing.T) {
			if got := verdictOnFix(ctx, t, c.file); !strings.Contains(got, c.want) {
				t.Errorf("got %s\nwant %s", got, c.want)
			}
		})
	}
}

// Known by their histories alone, the positions of this file would be more than 10,000.
func TestOnServer_manyLoneWrites(t *testing.T) {
	const log = "INSERT INTO log (who) VALUES ($i); "
	ctx, _ := connect(t, realserver.Postgres(t, "fsync=off").DSN())
	most := 0
	solver := Solver{Progress: func(_ string, positions int) { most = max(most, positions) }}
	text := withFix("postgres", log+guarded+"; "+log+"UPDATE t SET n = n + 1 WHERE id = $i",
		"sql CREATE TABLE log (who INT, at TIMESTAMPTZ DEFAULT now())")
	if got := linesOfFix(solver.Verdicts(ctx, parse(t, text))); !strings.Contains(got, "no order") || most > 3500 {
		t.Errorf("%s, after %d positions", got, most)
	}
}

func TestOnServer_split_mySQL(t *testing.T) {
	testSplitOnMySQL(t, realserver.MySQL(t, "transaction-isolation=READ-COMMITTED").URL())
}

func TestOnServer_split_mariaDB(t *testing.T) {
	maria := realserver.MariaDB(t)
	if _, err := openPlain(t, "mysql", maria.DSN()).Exec("SET GLOBAL TRANSACTION ISOLATION LEVEL READ COMMITTED"); err != nil {
		t.Fatal(err)
	}
	testSplitOnMySQL(t, maria.URL())
}

// testSplitOnMySQL needs a server whose default is READ COMMITTED.
func testSplitOnMySQL(t *testing.T, url string) {
	const repeatable = "param isolation=repeatable-read"
	const ifAbsent = "INSERT INTO done SELECT $i FROM DUAL WHERE NOT EXISTS (SELECT 1 FROM done)"
	const asks = "UPDATE t SET n = 0 WHERE id = 3 AND n = 1; x = SELECT ROW_COUNT(); if x = 1 INSERT INTO done VALUES ($i)"
	const upsert = "x = INSERT INTO t VALUES (4, 0) ON DUPLICATE KEY UPDATE n = 0; if x = 1 INSERT INTO done VALUES ($i)"
	ctx, _ := connect(t, url)
	for name, c := range map[string]struct{ file, want string }{
		"gap lock":                {withFix("mysql", ifAbsent, repeatable), "breaks fix at REPEATABLE READ"},
		"no gap lock":             {withFix("mysql", ifAbsent, "param isolation=read-committed"), "falls to a b a b"},
		"another default":         {withFix("mysql", ifAbsent), `default is READ COMMITTED: add the line "param isolation=read-committed"`},
		"no fallback for a level": {withFix("mysql", guarded), "this server's default is READ COMMITTED"},
		"function at SERIALIZABLE": {
			withFix("mysql", "x = SELECT total(); "+guarded, "param isolation=serializable",
				"sql CREATE FUNCTION total() RETURNS INT READS SQL DATA RETURN (SELECT count(*) FROM done)"), "would make its plain reads lock",
		},
		"upsert":                {withFix("mysql", upsert, repeatable), "holds only if the driver counts changed rows"},
		"ROW_COUNT":             {withFix("mysql", asks, repeatable), "answer of ROW_COUNT() or SHOW WARNINGS. Put it between BEGIN and COMMIT"},
		"ROW_COUNT after BEGIN": {withFix("mysql", "BEGIN; "+asks+"; COMMIT", repeatable), "no order"},
		"ROW_COUNT with matched rows": {
			withFix("mysql", "BEGIN; "+strings.Replace(asks, " AND n = 1", "", 1)+"; COMMIT", repeatable), "counts changed rows",
		},
		"ROW_COUNT in locked tables": {
			withFix("mysql", "LOCK TABLES t WRITE, done WRITE; "+asks+"; UNLOCK TABLES", repeatable), "no order",
		},
	} {
		t.Run(name, func(t *testing.T) {
			if got := verdictOnFix(ctx, t, c.file); !strings.Contains(got, c.want) {
				t.Errorf("got %s\nwant %s", got, c.want)
			}
		})
	}
}

// testSharedVerdicts needs a server with its product's default level.
func testSharedVerdicts(ctx context.Context, t *testing.T, store string) {
	for _, c := range sharedVerdicts {
		if !strings.HasPrefix(c.file, "store "+store) {
			continue
		}
		t.Run(c.name, func(t *testing.T) {
			if got := verdictOnFix(ctx, t, c.file); !strings.Contains(got, c.want) {
				t.Errorf("got %s\nwant %s", got, c.want)
			}
		})
	}
}
