package schedule_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/explain"
	"github.com/lockstep-sim/lockstep/sim/schedule"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// safeguards is like claims, for a run that keeps its rule.
var safeguards = map[string]func(x evidence, m []string) bool{
	"@ waited for @ at #.": evidence.waited,
	"@'s # failed with #.": evidence.failed,

	"@ got #(?:, so it (stopped|skipped its #))?.":                     evidence.got,
	"@ changed 0 rows with its #(?:, so it (stopped|skipped its #))?.": evidence.changedNothing,
}

// waited looks for a step that has not returned before the other client let go of a lock, or lost one.
func (x evidence) waited(m []string) bool {
	ends := slices.Concat(x.steps(m[1], trace.KindExec, ""), x.steps("redis", trace.KindExpire, ""))
	return m[0] != m[1] && slices.ContainsFunc(x.steps(m[0], trace.KindCall, beginning(m[2])), func(call *trace.Event) bool {
		next := slices.IndexFunc(x.steps(m[0], trace.KindReturn, ""), func(e *trace.Event) bool { return e.Step > call.Step })
		until := x.broken
		if next >= 0 {
			until = x.steps(m[0], trace.KindReturn, "")[next].Step
		}
		return slices.ContainsFunc(ends, func(e *trace.Event) bool { return call.Step < e.Step && e.Step < until })
	})
}

func (x evidence) failed(m []string) bool {
	return x.steps(m[0], trace.KindReturn, m[1]+": "+m[2]) != nil
}

func (x evidence) got(m []string) bool { return x.follows(x.setting(m[0], m[1]), m) }

func (x evidence) changedNothing(m []string) bool {
	write := x.last(m[0], trace.KindExec, m[1])
	return write.Reply == "0 rows" && x.follows(write, m)
}

// follows checks what the end of a sentence says that its client did after an event.
func (x evidence) follows(e *trace.Event, m []string) bool {
	switch {
	case m[2] == "stopped":
		return 0 < e.Step && e.Step < x.last(m[0], trace.KindCall, "stop").Step
	case m[2] != "":
		return 0 < e.Step && e.Step < x.last(m[0], trace.KindReturn, m[3]+": skipped").Step
	}
	return 0 < e.Step
}

// checkSafeguard returns what a game says about its safeguard, after checking each sentence. The clients take turns.
func checkSafeguard(t *testing.T, b *schedule.Board) string {
	t.Helper()
	replayer, moves := schedule.NewReplayer(b), ""
	var game *schedule.Replay
	for range maxMoves / 2 {
		for _, key := range []string{puzzle.StepA, puzzle.StepB} {
			next, _, err := replayer.Replay(t.Context(), moves+key, false)
			if err == nil {
				game, moves = next, moves+key
			}
		}
	}
	sc := parse(t, moves, game.Scenario("held"))
	run := runOf(t, sc)
	said := explain.Safeguard(run).En
	evidence{t: t, sc: sc, run: run, broken: run.Len()}.check(said, safeguards)
	return said
}

func boardsOf(t *testing.T, sc *script.Scenario) []*schedule.Board {
	t.Helper()
	boards, err := schedule.UnsearchedBoards(sc)
	if err != nil {
		t.Fatal(err)
	}
	return boards
}

func TestSafeguard_fixesOfFiles(t *testing.T) {
	for _, sc := range sweep.Sample(puzzleFiles(t)) {
		for _, b := range boardsOf(t, sc) {
			if slices.Contains(unbreakable, b.Variant) {
				t.Run(filepath.Base(sc.File)+"/"+b.Variant, func(t *testing.T) { checkSafeguard(t, b) })
			}
		}
	}
}

func TestSafeguard_words(t *testing.T) {
	const file = `store redis postgres
sql CREATE TABLE t (id INT PRIMARY KEY, n INT)
sql INSERT INTO t VALUES (1, 0)
rule once <= 2: SELECT count(*) FROM t
puzzle goal once
puzzle moves: order
client W[2]: `
	const lockingRead = "BEGIN; n = SELECT n FROM t FOR UPDATE; "
	for steps, want := range map[string]string{
		lockingRead + "if n > 0 stop; UPDATE t SET n = 1; COMMIT": "B waited for A at 'SELECT n FROM t FOR UPDATE'. " +
			"B got 'n = 1', so it stopped.",
		lockingRead + "UPDATE t SET n = $n + 1; COMMIT": "B waited for A at 'SELECT n FROM t FOR UPDATE'. B got 'n = 1'.",
		"acquire; n = SELECT n FROM t; if n = 0 UPDATE t SET n = 1; release": "B waited for A at 'acquire'. " +
			"B got 'n = 1', so it skipped its 'UPDATE'.",
		"n = UPDATE t SET n = 1 WHERE n = 0; if n = 0 stop": "B changed 0 rows with its 'UPDATE', so it stopped.",
		"BEGIN; id, n = SELECT id, n FROM t FOR UPDATE; UPDATE t SET n = $n + 1; COMMIT": "B waited for A at " +
			"'SELECT id, n FROM t FOR UPDATE'. B got 'n = 1'.",
		"acquire; id, n = SELECT id, n FROM t WHERE n = 0; if n IS NULL stop; UPDATE t SET n = 1; release": "B waited " +
			"for A at 'acquire'. B got 'n = NULL', so it stopped.",
		"n = INSERT INTO t VALUES (2, 0) or-continue; if n IS NULL stop": "B's 'INSERT' failed with 'duplicate'.",
		"INSERT INTO t VALUES (2, 0)":                                    "B's 'INSERT' failed with 'duplicate'.",
		"UPDATE t SET n = 1 WHERE n = 0":                                 "B changed 0 rows with its 'UPDATE'.",
		"id = SELECT id FROM t WHERE n = 0; if id > 0 m = UPDATE t SET n = 1 WHERE n = 0; if m = 1 DELETE FROM t": "B " +
			"changed 0 rows with its 'UPDATE', so it skipped its 'DELETE'.",
		"acquire; DELETE FROM t WHERE id = 2; release": "B waited for A at 'acquire'.",
		"UPDATE t SET n = n + 1":                       "",
	} {
		got := checkSafeguard(t, boardsOf(t, parse(t, "own.scn", file+steps))[0])
		if strings.ReplaceAll(got, "`", "'") != want {
			t.Errorf("%s:\ngot  %s\nwant %s", steps, got, want)
		}
	}
}
