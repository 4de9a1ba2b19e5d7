package schedule_test

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/explain"
	"github.com/lockstep-sim/lockstep/sim/inspect"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

const (
	stockFile = "resource stock=1 min=0\npuzzle goal no-oversell\npuzzle moves: freeze\n"
	jobsFile  = `store redis postgres
sql CREATE TABLE payouts (id INT)
sql CREATE TABLE jobs (id INT PRIMARY KEY, done INT)
sql INSERT INTO jobs VALUES (1, 0)
rule once <= 1: SELECT count(*) FROM payouts
puzzle goal once
puzzle moves: freeze
`
	checkJob = "d = SELECT done FROM jobs; if d = 1 stop; "
	payJob   = "INSERT INTO payouts VALUES (1); UPDATE jobs SET done = 1; "
)

// causeGames has wins that resemble those of another cause. want is how their cause begins, or "" for none.
var causeGames = map[string]struct{ file, steps, moves, want string }{
	"two grants of one lock": {
		stockFile, "acquire; read stock; release; acquire; take stock; release", "aaabbbaaabb",
		"B unlocked between its read and its write, and then locked again.",
	},
	"a read lock, and then a write lock": {
		stockFile + "param kind=redis/read-write\n", "acquire read; read stock; release read; acquire write; take stock; release write",
		"aaabbbaaabb", "B unlocked between its read and its write, and then locked again.",
	},
	"two grants in SQL": {
		jobsFile, "SELECT pg_advisory_lock(1); " + checkJob + "SELECT pg_advisory_unlock(1); SELECT pg_advisory_lock(1); " +
			payJob + "SELECT pg_advisory_unlock(1)",
		"aaabbbaaaabb", "B unlocked between its read and its write, and then locked again.",
	},
	"a second lock after the read": {
		jobsFile, "acquire; " + checkJob + "SELECT pg_advisory_lock(1); " + payJob + "SELECT pg_advisory_unlock(1); release",
		"aabtbbbbbaa", "A was frozen",
	},
	"an inner unlock": {
		stockFile + "param kind=redis/reentrant reentry=on\n", "acquire; acquire; read stock; release; take stock; release",
		"aaaabtbbbba", "A was frozen",
	},
	"a deletion after the read": {
		strings.Replace(jobsFile, "once <= 1: SELECT count(*) FROM payouts", "once >= 1: SELECT count(*) FROM jobs", 1) +
			"sql INSERT INTO jobs VALUES (2, 0)\n",
		"n = SELECT count(*) FROM jobs; if n < 2 stop; acquire; DELETE FROM jobs WHERE id = $i; release", "baaaabb",
		"B read before it had the lock",
	},
	"a read of another table": {
		jobsFile, "SELECT id FROM jobs; acquire; INSERT INTO payouts VALUES (1); release", "baaaabb", "",
	},
	"a read of another column": {
		strings.Replace(jobsFile, "count(*) FROM payouts", "done FROM jobs", 1),
		"SELECT id FROM jobs; acquire; UPDATE jobs SET done = done + 1; release", "baaaabb", "",
	},
	"a watchdog of a later lock": {
		jobsFile, "acquire lease=5s; " + checkJob + payJob + "release; acquire; work 1m; release", "aabtbab",
		"A was frozen before it had finished.",
	},
	"a lease that ends before a query": {
		jobsFile, "acquire; INSERT INTO payouts VALUES (1); SELECT done FROM jobs; release", "aabtb", "",
	},
	"a lease that ends before an unrelated write": {
		jobsFile, "acquire; INSERT INTO payouts VALUES (1); UPDATE jobs SET done = 1; release", "aabtb", "",
	},
	"a lease that ends before the write that restores the rule": {
		jobsFile, "acquire; INSERT INTO payouts VALUES (1); DELETE FROM payouts; release", "aabtb", "A was frozen",
	},
	"a frozen watchdog": {
		jobsFile, "acquire; " + checkJob + payJob + "release", "aabtbab",
		"A was frozen, and its watchdog with it. Its lease ran out, and B took the lock.",
	},
	"a freeze without a watchdog": {
		jobsFile + "param renew=off\n", "acquire; " + checkJob + payJob + "release", "aabtbab",
		"A was frozen before it had finished. Its lease ran out, and B took the lock.",
	},
	"writes that are half done": {
		jobsFile, "acquire; " + checkJob + payJob + "release", "aaabtbb",
		"A was frozen before it had finished. Its lease ran out, and B took the lock.",
	},
	"a lease that ends after the last write": {
		jobsFile, "acquire; INSERT INTO payouts VALUES (1); release", "aabtb", "",
	},
}

func TestCause_similarGames(t *testing.T) {
	for name, c := range causeGames {
		t.Run(name, func(t *testing.T) {
			b := boardsOf(t, parse(t, name, c.file+"client W[2]: "+c.steps))[0]
			win, err := b.Win(t.Context(), c.moves)
			if err != nil {
				t.Fatal(err)
			}
			said := checkCause(t, parse(t, name, win.Scenario("win")), b.Rules[0])
			if !strings.HasPrefix(said, c.want) || c.want == "" && said != "" {
				t.Errorf("got %q, want %q", said, c.want)
			}
		})
	}
}

// wantNoNewClaim checks that a run whose database reveals as little as a real one has no other cause than said.
func (x evidence) wantNoNewClaim(said string) {
	t, run := x.t, x.run
	t.Helper()
	var events []trace.Event
	for e := range inspect.Events(run) {
		bare, answer := *e, e.Answer()
		answer.Uncommitted, answer.Locked = nil, nil
		bare.Snapshot, bare.Outdates, bare.Result = false, nil, &answer
		events = append(events, bare)
	}
	bare := trace.New(run.Header(), events, nil)
	for sentence := range strings.SplitAfterSeq(explain.Cause(inspect.CauseOf(bare, x.broken)).En, ". ") {
		if !strings.Contains(said, strings.TrimSpace(sentence)) {
			t.Errorf("with less evidence, the cause has %q", sentence)
		}
	}
}
