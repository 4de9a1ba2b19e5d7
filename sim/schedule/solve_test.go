package schedule

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/sim/script"
)

const coupon = `store redis postgres
param ttl=2s renew=off
sql CREATE TABLE coupons (id INT PRIMARY KEY, uses INT)
sql INSERT INTO coupons VALUES (1, 0)
rule once <= 1: SELECT uses FROM coupons WHERE id = 1
variant guarded
variant bug
variant locked
client W[2] when variant=bug:
    n = SELECT uses FROM coupons WHERE id = 1; if n > 0 stop; UPDATE coupons SET uses = uses + 1 WHERE id = 1
client W[2] when variant=locked:
    acquire; n = SELECT uses FROM coupons WHERE id = 1; work 1ms "check"; if n = 0 UPDATE coupons SET uses = uses + 1 WHERE id = 1; release
client W[2] when variant=guarded: UPDATE coupons SET uses = uses + 1 WHERE id = 1 AND uses = 0
puzzle goal once: Use it twice.
puzzle moves: slow
puzzle say UPDATE coupons: use the coupon
`

func parse(t testing.TB, text string) *script.Scenario {
	t.Helper()
	sc, err := script.Parse("own.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	return sc
}

func solve(t testing.TB, text string) *Solution {
	t.Helper()
	s, err := Solver{}.Solve(t.Context(), parse(t, text))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func wins(s *Solution) (all []string) {
	for _, v := range s.Variants {
		all = append(all, fmt.Sprint(v.Variant, " ", v.BreaksAsWritten, " ", v.Win))
	}
	return all
}

// boardAfter returns A's column and the stores after some moves.
func boardAfter(s *Solution, board int, moves string) string {
	g := puzzle.NewGame(s.Puzzle, board, "")
	for _, key := range moves {
		g.Press(string(key))
	}
	a := g.Clients()[0]
	lines := []string{string(a.State)}
	for _, l := range a.Lines {
		lines = append(lines, strings.TrimSuffix(l.Text.En+" > "+l.Reply.En, " > "))
	}
	for _, store := range g.Stores() {
		for _, item := range store.Items {
			lines = append(lines, item.En)
		}
	}
	return strings.Join(lines, "|")
}

func TestSolve_ownFile(t *testing.T) {
	s := solve(t, coupon)
	if want := []string{"bug true abab", "guarded false ", "locked false aatbbbbaa"}; !slices.Equal(wins(s), want) {
		t.Errorf("got %q, want %q", wins(s), want)
	}
	for _, c := range []struct {
		board       int
		moves, want string
	}{
		{0, "", "|n = SELECT uses FROM coupons WHERE id = 1|if n > 0 stop|use the coupon|coupons#1: uses = 0|once = 0"},
		{0, "bba", "finished|n = SELECT uses FROM coupons WHERE id = 1 > 1|if n > 0 stop > yes|coupons#1: uses = 1|once = 1"},
		{2, "aat", "overdue|acquire > OK|n = SELECT uses FROM coupons WHERE id = 1 > 0|its lease runs out|check|if n = 0|" +
			"use the coupon|release|coupons#1: uses = 0|once = 0"},
	} {
		if got := boardAfter(s, c.board, c.moves); got != c.want {
			t.Errorf("board %d after %q:\n got %s\nwant %s", c.board, c.moves, got, c.want)
		}
	}
	if boardAfter(s, 2, "at") != boardAfter(s, 2, "a") {
		t.Error("with slow, time passes although A stands between two requests")
	}
	if !strings.Contains(s.LeftOut.En, "a pause, a crash") || !strings.Contains(s.LeftOut.En, "lockstep break") {
		t.Errorf("the verdict hides its limits: %s", s.LeftOut.En)
	}

	win, err := s.Variants[2].Board.Win(t.Context(), s.Variants[2].Win)
	if err != nil {
		t.Fatal(err)
	}
	result, err := runner.Settings{Scenario: parse(t, win.Test("attack"))}.Run(t.Context())
	if err != nil || !slices.Equal(result.Trace.Broken(), []string{"once"}) {
		t.Errorf("the saved win does not break the rule: %v\n%s", err, win.Test("attack"))
	}
}

func TestSolve_workWithoutALockIsNotOverdue(t *testing.T) {
	s := solve(t, "resource n=0\nclient W[2]: read n; work 1s; work 1s; write n=1\npuzzle goal no-lost-update\npuzzle moves: slow")
	if got := boardAfter(s, 0, "ata"); !strings.HasPrefix(got, "|") || !strings.Contains(got, "work > OK|work|") {
		t.Errorf("got %s", got)
	}
}

func TestSolve_refusals(t *testing.T) {
	const lease = "param ttl=1s renew=off\nresource n=0\nvariant v\nclient A: acquire; work 2s; write n=1; release\n" +
		"client B: at 5ms acquire; write n=2; release\npuzzle goal no-stale-write\npuzzle moves: slow\n"
	for _, c := range []struct{ old, new, want string }{
		{"variant v", "variant v\nclient C: try", "3:9: a puzzle needs exactly two clients, and variant v has 3: keep the two whose race matters"},
		{"no-stale-write", "eventual-release", "6:13: eventual-release is about how long clients wait"},
		{"no-stale-write", "nothing-left-behind", "how a run ends"},
		{"variant v", "variant v\nvariant slower latency=5ms", "4:9: variants v and slower differ only in times or faults"},
		{"variant v", "variant v\nfault drop reply of A SET", "4:1: no move of a puzzle causes this fault"},
		{"variant v", "variant v\nfault pause A at 1s for 1s", `write "puzzle moves: freeze"`},
		{"slow", "crash\nfault crash B at 1s", "put the line of B before that of A"},
		{"slow", "order", `3:9: variant v breaks no-stale-write as written, but no order of the puzzle's moves does: try "puzzle moves: slow"`},
		{"renew=off", "renew=on", `no order of these moves breaks no-stale-write in any variant`},
		{"slow", "failover", "only lessons have the moves"},
		{"work 2s; ", strings.Repeat("read n; ", 20), "A has 23 steps"},
		{"ttl=1s", "ttl=3h1s", "more than three hours: shorten it"},
		{"5ms acquire;", "5ms acquire timeout=4h;", "more than three hours: shorten it"},
		{"variant v", "variant v\npuzzle say DLE: let go", `4:12: no step begins with "DLE"`},
		{"work 2s", "work 2s per-file=1s", "spends time by itself"},
		{"variant v", "variant v\nstore redis postgres\nsql CREATE TABLE t (n INT)\npuzzle say UPDATE t: raise it", `no step begins with "UPDATE t"`},
	} {
		_, err := Solver{}.Solve(t.Context(), parse(t, strings.Replace(lease, c.old, c.new, 1)))
		if _, refused := errors.AsType[script.Errors](err); !refused || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q for %q: %v, want %s", c.new, c.old, err, c.want)
		}
	}
}

func TestSearch_limit(t *testing.T) {
	boards, err := ownBoards(parse(t, coupon))
	if err != nil {
		t.Fatal(err)
	}
	if err := (&search{Board: boards[2], limit: 10}).run(t.Context()); !errors.Is(err, errTooLarge) {
		t.Errorf("got %v", err)
	}
}

func TestSolve_cacheProgressAndCancel(t *testing.T) {
	sweep.Wide(t)
	searched := false
	solver := Solver{Cache: t.TempDir(), Progress: func(string, int) { searched = true }}
	searches := func(text string) bool {
		t.Helper()
		searched = false
		s, err := solver.Solve(t.Context(), parse(t, text))
		if err != nil || s.Variants[0].Win != "abab" {
			t.Fatal(s, err)
		}
		return searched
	}
	quick := strings.Replace(coupon, "slow", "order", 1)
	if !searches(quick) || searches(quick) || !searches(quick+"# edited\n") {
		t.Error("the cache must follow the file's content")
	}
	files, _ := filepath.Glob(filepath.Join(solver.Cache, "*"))
	if len(files) != 1 {
		t.Fatalf("the cache has the files %q", files)
	}
	data, _ := os.ReadFile(files[0])
	if err := os.WriteFile(files[0], []byte(strings.Replace(string(data), `"positions":[[`, `"positions":[[9999`, 1)), 0o600); err != nil {
		t.Fatal(err)
	}
	if !searches(quick + "# edited\n") {
		t.Error("a damaged entry is used")
	}

	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	_, err := Solver{Progress: func(string, int) { cancel() }}.Solve(ctx, parse(t, coupon))
	if !errors.Is(err, context.Canceled) {
		t.Errorf("after a cancellation: %v", err)
	}
}

func testFile(t testing.TB, name string) *script.Scenario {
	t.Helper()
	src, err := os.ReadFile("testdata/files/" + name + ".scn")
	if err != nil {
		t.Fatal(err)
	}
	return parse(t, string(src))
}

// TestSolve_files pins the verdicts of files on which a simpler engine goes wrong. A variant without moves holds.
func TestSolve_files(t *testing.T) {
	sweep.Wide(t)
	for name, want := range map[string]string{
		"after":             "nolock=abab lease=aabtbab",
		"consul-refused":    "plain=abttba fenced=",
		"coupon":            "shipped=aatbbbbaa watchdog=aaabtbabb guarded=",
		"deadlock":          "shipped=aabbab ordered=",
		"do":                "no order of these moves breaks one-at-work in any variant",
		"etcd-unplayable":   "plain=abtba fenced=",
		"freeze-renew":      "by-hand=atbaa watchdog=abza",
		"freeze-row":        "lets go by itself",
		"late-renewal":      "bug=aatbbbaa heartbeat=aabeaataabab",
		"long-timeout":      "no-lock=aababb ignores-result=aabtababb",
		"mysql-freeze":      "bug=abab guarded=",
		"payout":            "shipped=aatbbbbbbbaaaaa watchdog=aaaaaabtbabbbbb recheck=atbbbbbbaaaaaba claim-row=",
		"redlock-refused":   "redlock=aatbbbbaa",
		"serial":            "bug=aaabbabb",
		"several-rows":      "locks the rows of a statement one by one",
		"timeout-and-lease": "bug=aatbbbaa checks-lease=aabtaabab",
		"two-keys":          "bug=aabbab",
	} {
		t.Run(name, func(t *testing.T) {
			s, err := Solver{}.Solve(t.Context(), testFile(t, name))
			checkVerdicts(t, name, s, err)
			if err != nil {
				if strings.Contains(want, "=") || !strings.Contains(err.Error(), want) {
					t.Errorf("got %v, want %s", err, want)
				}
				return
			}
			var got []string
			for _, v := range s.Variants {
				got = append(got, v.Variant+"="+v.Win)
				if p, err := v.play(t.Context(), v.Win); err != nil || p.broken() != (v.Win != "") || sameAsSaved(t, p) != nil {
					t.Errorf("the win of %s does not replay: %v", v.Variant, err)
				}
			}
			if got := strings.Join(got, " "); got != want {
				t.Errorf("got %s, want %s", got, want)
			}
		})
	}
}

// checkVerdicts compares the quick search of a file with the result of its whole search.
func checkVerdicts(t *testing.T, name string, whole *Solution, refused error) {
	t.Helper()
	quick, err := Solver{}.Verdicts(t.Context(), testFile(t, name))
	if err != nil || refused != nil {
		if fmt.Sprint(err) != fmt.Sprint(refused) {
			t.Errorf("the quick search gives %v, and the whole one %v", err, refused)
		}
		return
	}
	for i, v := range quick.Variants {
		if want := whole.Variants[i]; v.Variant != want.Variant || (v.Win == "") != (want.Win == "") || len(v.Win) < len(want.Win) {
			t.Errorf("the quick search gives %q, and the whole one %q", wins(quick), wins(whole))
		}
		if p, err := v.play(t.Context(), v.Win); err != nil || p.broken() != (v.Win != "") {
			t.Errorf("the quick win of %s does not replay: %v", v.Variant, err)
		}
		if positions := len(quick.Boards[i].Positions); positions != len(v.Win)+1 {
			t.Errorf("%s has %d positions for the win %q", v.Variant, positions, v.Win)
		}
	}
}

func TestSolve_blamesTheDeadlocksVictim(t *testing.T) {
	s, err := Solver{}.Solve(t.Context(), testFile(t, "deadlock"))
	if err != nil {
		t.Fatal(err)
	}
	g := puzzle.NewGame(s.Puzzle, 0, "aabbab")
	g.Press(puzzle.GoOn)
	var blamed []string
	for _, c := range g.Clients() {
		for _, l := range c.Lines {
			if l.Damage {
				blamed = append(blamed, c.Name+": "+l.Reply.En)
			}
		}
	}
	if !slices.Equal(blamed, []string{"A: deadlock"}) {
		t.Errorf("got %q", blamed)
	}
}

func TestSolve_extraMovesOnlyWhereNeeded(t *testing.T) {
	sweep.Wide(t)
	for name, want := range map[string]string{"after": "abt", "late-renewal": "abte"} {
		s, err := Solver{}.Solve(t.Context(), testFile(t, name))
		if err != nil {
			t.Fatal(err)
		}
		keys := ""
		for _, m := range s.Moves {
			keys += m.Key
		}
		if keys != want || !s.Boards[0].Fits(len(want)) || !s.Boards[1].Fits(len(want)) {
			t.Errorf("%s has the moves %q, want %q on all boards", name, keys, want)
		}
	}
}

// With a search that lacks its waits, only the timed runs can notice that the lease runs out.
func TestSolve_timedRunsOverruleTheSearch(t *testing.T) {
	sc := testFile(t, "after")
	boards, err := ownBoards(sc)
	if err != nil {
		t.Fatal(err)
	}
	err = solving{sc: sc}.checkNoWin(t.Context(), SolvedVariant{Board: boards[1]}, 0, &sightings{})
	_, file, shown := strings.Cut(fmt.Sprint(err), "lockstep play:")
	if !shown {
		t.Fatalf("got %v", err)
	}
	result, err := runner.Settings{Scenario: parse(t, file)}.Run(t.Context())
	if err != nil || !slices.Contains(result.Trace.Broken(), "no-oversell") {
		t.Errorf("the run that the refusal shows breaks nothing: %v\n%s", err, file)
	}
}

func TestSolve_mistypedSayComesBeforeTheSearch(t *testing.T) {
	solver := Solver{Progress: func(string, int) { t.Error("it searches") }}
	_, err := solver.Solve(t.Context(), parse(t, coupon+"puzzle say UPDATE cupons: use the coupon\n"))
	if err == nil || !strings.Contains(err.Error(), `no step begins with "UPDATE cupons"`) {
		t.Errorf("got %v", err)
	}
}

func TestSolve_longestLease(t *testing.T) {
	s := solve(t, "param ttl=3h renew=off\nclient W[2]: acquire; work 5s; release\npuzzle goal one-at-work\npuzzle moves: slow")
	if _, err := s.Variants[0].Board.Win(t.Context(), s.Variants[0].Win); err != nil {
		t.Error(err)
	}
}

// BenchmarkSolve searches two files. The targets on two cores are half the time of release 11 for the first, which
// scripts/speed compares, and 30 s for the second; from the cache, 0.3 s.
func BenchmarkSolve(b *testing.B) {
	for _, name := range []string{"coupon", "payout"} {
		for how, solver := range map[string]Solver{"search": {}, "cached": {Cache: b.TempDir()}} {
			b.Run(name+"/"+how, func(b *testing.B) {
				run := func() {
					if _, err := solver.Solve(b.Context(), testFile(b, name)); err != nil {
						b.Fatal(err)
					}
				}
				if solver.Cache != "" {
					run()
				}
				for b.Loop() {
					run()
				}
			})
		}
	}
}

// B's wait must be able to time out while A's lease still runs.
func TestSolve_shortTimeoutRunsOutAlone(t *testing.T) {
	s := solve(t, `resource n=0
param renew=off
client A: acquire; read n; work 1s; r = renew; if r = 1 write n=1; release
client B: at 5s acquire timeout=2s or-continue; read n; write n=2; release
puzzle goal no-lost-update
puzzle moves: slow`)
	if _, err := s.Variants[0].Board.Win(t.Context(), s.Variants[0].Win); err != nil || s.Moves[2].Label != textOutwait {
		t.Error(err, s.Moves)
	}
}

func TestSolve_thePlayerLetsTheTimePass(t *testing.T) {
	s := solve(t, "param ttl=3s renew=off\nclient W[2]: acquire; work 5s; release\npuzzle goal one-at-work\npuzzle moves: slow")
	if win := s.Variants[0].Win; !strings.Contains(win, "t") {
		t.Errorf("%q wins, although no lease has run out", win)
	}
}

func TestSolve_snapshotBeforeTheWait(t *testing.T) {
	s := solve(t, `store postgres
param isolation=repeatable-read
sql CREATE TABLE t (n INT)
rule one <= 1: SELECT count(*) FROM t
client W[2] every 1s: BEGIN; SELECT pg_advisory_xact_lock(1); n = SELECT count(*) FROM t; if n = 0 INSERT INTO t VALUES (1); COMMIT
puzzle goal one
puzzle moves: order`)
	if s.Variants[0].Win == "" {
		t.Error("no win")
	}
}

func TestSolve_renewalsMakeNoNewPositions(t *testing.T) {
	s := solve(t, "store etcd\nresource n=0\nclient W[2]: read n; acquire; work 1s; write n=1; release\n"+
		"puzzle goal no-lost-update\npuzzle moves: freeze")
	if n := len(s.Boards[0].Positions); n > 500 {
		t.Errorf("%d positions", n)
	}
}

func TestSolve_freezeAtWork(t *testing.T) {
	s := solve(t, "client W[2]: acquire; work 1s; release\npuzzle goal one-at-work\npuzzle moves: freeze")
	if win := s.Variants[0].Win; win != "abz" {
		t.Errorf("%q wins without a freeze", win)
	}
}

func TestSolve_noLeaseRunsOutInADeadlock(t *testing.T) {
	_, err := Solver{}.Solve(t.Context(), parse(t, `lock x y
param ttl=3s renew=off
resource stock=1 min=0
client A: acquire on=x; read stock; acquire on=y ttl=1m; take stock; release on=y; release on=x
client B: at 1s acquire on=y ttl=1m; acquire on=x; read stock; take stock; release on=x; release on=y
puzzle goal no-oversell
puzzle moves: order`))
	if err == nil || !strings.Contains(err.Error(), "nobody could win") {
		t.Error(err)
	}
}

func TestSolve_sayNamesARequest(t *testing.T) {
	s := solve(t, "param kind=redis/plain-delete ttl=1s renew=off\nclient W[2]: acquire; work 2s; release\n"+
		"puzzle goal only-owner-releases\npuzzle moves: slow\npuzzle say DEL: let go")
	if got := boardAfter(s, 0, "a"); !strings.Contains(got, "|let go") {
		t.Errorf("got %s", got)
	}
}

func TestBoard_dropsOnlyCounters(t *testing.T) {
	for _, kind := range []string{"etcd/plain", "consul/plain"} {
		sc := parse(t, "lock job@7\nparam kind="+kind+" ttl=10s\nclient A[2]: acquire on=job@7; work 1s; release on=job@7\n"+
			"puzzle goal mutual-exclusion\npuzzle moves: order\n")
		boards, err := ownBoards(sc)
		if err != nil {
			t.Fatal(err)
		}
		p, err := boards[0].inTurn(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		edits, err := p.edits(0)
		if err != nil {
			t.Fatal(err)
		}
		var shown string
		for _, r := range (column{}).after(edits[0]).Done {
			shown += r.Text.En + " → " + r.Reply.En + "\n"
		}
		rest := strings.ReplaceAll(shown, "job@7", "")
		if rest == shown || strings.Contains(rest, "@") || strings.Contains(rest, " at ") {
			t.Errorf("%s: want the lock's whole name, and no counter, in:\n%s", kind, shown)
		}
	}
}
