package schedule

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/realdb"
)

// loneWrites is a random puzzle whose writes are outside transactions.
type loneWrites struct {
	store, level string
	clients      [2][]string
}

// newLoneWrites draws statements that cannot fail on MySQL, where a transaction would keep its locks after that.
func newLoneWrites(store string, seed uint64) loneWrites {
	r := rand.New(rand.NewPCG(seed, 2))
	pick := func(choices ...string) string { return choices[r.IntN(len(choices))] }
	f := loneWrites{store: store, level: pick("read-committed", "read-committed", "repeatable-read")}
	for i := range f.clients {
		own := fmt.Sprint(i + 1)
		ifOwn := []string{"(id - 2) * (id - 3)", "(id - 1) * (3 - id)"}[i] // it is positive only in that row of the three
		// Each of these keeps the rule if it runs alone.
		choices := [][]string{
			{"UPDATE t SET chosen = " + ifOwn + " WHERE chosen > 0 OR id = " + own},
			{"UPDATE t SET chosen = " + ifOwn},
			{"x = UPDATE t SET chosen = 0 WHERE id = 3", "if x = 1 UPDATE t SET chosen = 1 WHERE id = " + own},
			{"x = UPDATE t SET chosen = 0 WHERE id = 3 AND chosen > 0", "if x = 1 UPDATE t SET chosen = 1 WHERE id = " + own},
			// Next to the deleted row, a wait would depend on when InnoDB purges that row.
			{"x = DELETE FROM t WHERE id = 3", "if x = 1 INSERT INTO t VALUES (-" + own + ", 1)"},
		}
		f.clients[i] = choices[(int(seed)+i*r.IntN(2))%len(choices)]
		if r.IntN(3) == 0 {
			f.clients[i] = append(f.clients[i], "x = SELECT count(*) FROM t WHERE chosen > 0")
		}
	}
	return f
}

// text returns the file. With wrap, each write has a BEGIN and a COMMIT of its own, as a server runs it.
func (f loneWrites) text(count string, wrap bool) string {
	text := fmt.Sprintf(`store %s
param isolation=%s row-count=%s
sql CREATE TABLE t (id INT PRIMARY KEY, chosen INT)
sql INSERT INTO t VALUES (1, 0), (2, 0), (3, 1)
rule one <= 1: SELECT count(*) FROM t WHERE chosen > 0
puzzle goal one
puzzle moves: order
`, f.store, f.level, count)
	for i, steps := range f.clients {
		text += "client " + []string{"A", "B"}[i] + ":\n"
		for _, step := range steps {
			if wrap && !strings.Contains(step, "SELECT") {
				step = "BEGIN; " + step + "; COMMIT"
			}
			text += "    " + step + ";\n"
		}
	}
	return text
}

// The outcomes of judging a file.
const (
	holds, falls, fallsSplit = "holds", "falls", "falls only if split"
	needsCount, refusedFile  = "needs param row-count", "is refused"
)

// outcomeOf judges a file with one variant. For a twin, it only searches whole statements with the file's count.
func outcomeOf(ctx context.Context, t *testing.T, text string, isTwin bool) string {
	t.Helper()
	s := solving{sc: parse(t, text), quick: true}
	if server := realdb.From(ctx); server != nil {
		s.tape = realdb.NewTape(server)
	}
	boards, err := ownBoards(s.sc)
	if err != nil {
		t.Fatal(err, "\n", text)
	}
	boards[0].tape = s.tape
	var found verdict
	if isTwin {
		var whole *search
		if whole, err = s.searchBoard(ctx, boards[0], &found); whole.win != nil {
			found.win = whole.win.moves
		}
	} else {
		found, err = s.judge(ctx, SolvedVariant{Board: boards[0]})
	}
	switch {
	case err != nil && strings.Contains(err.Error(), "row-count=changed"):
		return needsCount
	case err != nil && strings.Contains(err.Error(), "the built-in database cannot run this statement exactly"):
		return refusedFile
	case err != nil:
		t.Fatal(err, "\n", text)
	case found.split:
		return fallsSplit
	case found.win != "":
		return falls
	}
	return holds
}

// checkLoneWrites compares a file's outcome with those of its twins, which have explicit transactions and one count.
func checkLoneWrites(ctx context.Context, t *testing.T, f loneWrites) string {
	got, want := outcomeOf(ctx, t, f.text("either", false), false), outcomeOf(ctx, t, f.text("changed", true), true)
	if want == holds && f.store == "mysql" {
		if want = outcomeOf(ctx, t, f.text("matched", true), true); want == falls {
			want = needsCount
		}
	}
	if got != want && got != refusedFile && want != refusedFile && (got != fallsSplit || want != falls) {
		t.Errorf("it %s, but its twin %s:\n%s", got, want, f.text("either", false))
	}
	return got
}

func TestSolve_randomFilesWithLoneWrites(t *testing.T) {
	sweep.Wide(t)
	outcomes := map[string]int{}
	for seed := *randomSeed; seed < *randomSeed+uint64(max(*randomFiles, 30)); seed++ {
		f := newLoneWrites([]string{"postgres", "mysql"}[seed%2], seed)
		outcome := checkLoneWrites(t.Context(), t, f)
		outcomes[outcome]++
		if outcome != fallsSplit {
			continue
		}
		text := strings.Replace(f.text("either", false), ": order", ": crash", 1)
		if err := checkRandomFile(t, parse(t, text), seed); err != nil {
			t.Errorf("seed %d: %v\n%s", seed, err, text)
		}
	}
	t.Log(outcomes)
	if outcomes[holds] == 0 || outcomes[fallsSplit] == 0 || outcomes[needsCount] == 0 {
		t.Errorf("the files show too little: %v", outcomes)
	}
}

func TestHistories_loneWritesOnPostgres(t *testing.T) {
	testLoneWrites(t, realserver.Postgres(t, "fsync=off").DSN())
}

func TestHistories_loneWritesOnMySQL(t *testing.T) { testLoneWrites(t, realserver.MySQL(t).URL()) }

// testLoneWrites also requires that the built-in database agrees with the server, or refuses.
func testLoneWrites(t *testing.T, url string) {
	ctx, server := connect(t, url)
	outcomes := map[string]int{}
	for seed := *randomSeed; seed < *randomSeed+uint64(10**serverRounds); seed++ {
		f := newLoneWrites(server.Store(), seed)
		got, builtIn := checkLoneWrites(ctx, t, f), outcomeOf(t.Context(), t, f.text("either", false), false)
		if builtIn != got && builtIn != refusedFile {
			t.Errorf("it %s, but %s on the built-in database:\n%s", got, builtIn, f.text("either", false))
		}
		outcomes[got]++
		checkHistories(t, server, f.text("matched", false), true)
	}
	t.Log(outcomes)
}
