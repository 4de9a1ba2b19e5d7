package scene_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// shownFor returns the rows, headlines and steps of a scenario's picture as text.
func shownFor(t *testing.T, text string) string {
	t.Helper()
	sc, err := script.Parse("own", []byte("variant v\n"+text))
	if err != nil {
		t.Fatal(err)
	}
	result, err := runner.Settings{Scenario: sc, Variant: "v"}.Run(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	r, err := scene.OfRecording(&catalog.Recording{Trace: result.Trace}, timeline.New(result.Trace))
	if err != nil {
		t.Fatal(err)
	}
	lines := []string{rowTexts(r)}
	for step, s := range r.Steps {
		lines = append(lines, fmt.Sprintf("%v %s | %s | %s", s.At, s.Text.En, headline(r, step), r.Lanes[0].Status.At(step)))
	}
	return strings.Join(lines, "\n")
}

func TestOfRecording_hyphenInName(t *testing.T) {
	for _, store := range []string{"redis", "zookeeper", "etcd", "consul", "sqlite", "postgres", "mysql"} {
		const clients = "\nclient web-1: acquire; work 1s; release\nclient web-2: at 500ms acquire; release"
		got := strings.ReplaceAll(shownFor(t, "store "+store+clients), "web-", "web_")
		if want := shownFor(t, "store "+store+strings.ReplaceAll(clients, "-", "_")); got != want {
			t.Errorf("%s: got\n%s\nwant\n%s", store, got, want)
		}
	}
}

func TestOfRecording_ownScenarios(t *testing.T) {
	for name, c := range map[string]struct{ shows, hides, text string }{
		"overlappingCuts": {"8000 reaches redis again", "3000 reaches", `
store redis
client A: work 9s
fault partition A redis from 1s to 8s
fault partition A redis from 2s to 3s`},
		"oversoldResource": {"“u” is -1 (below its minimum)", "should be -1", `
store redis
resource p=7 min=0
resource u=1 min=0
client A: acquire; write p=8; change u=-2; release`},
		"driftingClock": {"A's clock = 50% fast", "says 0", `
store sqlite
param kind=sqlite/application-clock
client A: acquire; work 1s; release
fault drift A by 500ms every 1s`},
		"forgottenNode": {"node 0 = A; node 1 = A", "node 4", `
store zookeeper
param kind=zookeeper/unprotected-create ttl=4s bound=3s
until 10s
check no-orphan
client A: acquire; work 1s; release
client B[3] every 500ms: at 1s acquire; release
fault break reply of A CREATE`},
		"predecessorLeaves": {"node 1 = B|deleted", "node 3", `
store zookeeper
param kind=zookeeper/predecessor-gone
resource tickets=1 min=0
client A: acquire; read tickets; work 4s; take tickets; release
client B: at 500ms acquire timeout=1500ms; release
client C: at 1s acquire; read tickets; work 1s; take tickets; release`},
		"overwrittenLock": {"B overwrote A's lock", "deleted A's", `
store etcd
param kind=etcd/cas-timestamp ttl=10s
resource quota=50
client A: acquire; read quota; work 3s; write quota=40; release
client B: at 1s acquire; read quota; work 1s; write quota=45; release
fault offset B by 20s`},
		"givenValues": {"B's update is lost", "should be 120", `
store postgres
param resource=unversioned
resource points=100
client A: read points; work 2s; write points=70
client B: at 500ms read points; work 500ms; write points=150; at 3s change points=+1`},
	} {
		if got := shownFor(t, c.text); !strings.Contains(got, c.shows) || strings.Contains(got, c.hides) {
			t.Errorf("%s: want %q and no %q in\n%s", name, c.shows, c.hides, got)
		}
	}
}

func TestOfRecording_writesUnderTwoLocks(t *testing.T) {
	const head = "lock a b\nresource n=0\nparam fencing=on resource=fenced\n"
	const twice = "acquire on=b; release on=b; acquire on=b" // so that b's token is higher than a's
	for name, c := range map[string]struct{ shows, hides, clients string }{
		"earlier grant": {"write: rejected", "B's result is safe", `
client A: acquire; work 2s; write n=1; release
client B: at 500ms ` + twice + `; write n=2; release on=b`},
		"later grant": {"write: rejected", "newer holder", `
client A: at 1s acquire; write n=1; release
client B: ` + twice + `; write n=2; release on=b`},
		"accepted": {"“n” has A's result", "stale write", `
client A: acquire; work 2s; write n=1; release
client B: at 500ms acquire on=b; write n=2; release on=b`},
		"two holders": {"B has token 2", "[" + scene.SignLess + "]", `
client A: acquire; write n=1; work 2s; release
client B: at 500ms ` + twice + `; write n=2; release on=b`},
	} {
		if got := shownFor(t, head+c.clients); !strings.Contains(got, c.shows) || strings.Contains(got, c.hides) {
			t.Errorf("%s: want %q without %q in\n%s", name, c.shows, c.hides, got)
		}
	}
}

func TestHeadline_ownSQL(t *testing.T) {
	const tables = `store postgres
sql CREATE TABLE t (n INT)
rule calm >= 0: SELECT count(*) FROM t
rule once <= 1: SELECT count(*) FROM t WHERE n = 7
`
	for story, want := range map[string][]string{
		"client A: INSERT INTO t VALUES (7); INSERT INTO t VALUES (7)": {"once 2", "but it must be at most 1"},
		"client A: SELECT pg_advisory_lock(1)\nclient B: at 5ms SELECT pg_advisory_lock(1)": {
			"left waiting B", "for A",
		},
	} {
		shown := shownFor(t, tables+story)
		last := shown[strings.LastIndex(shown, "\n"):]
		for _, part := range want {
			if !strings.Contains(last, part) {
				t.Errorf("%s: no %q in %s", story, part, last)
			}
		}
	}
}

func TestOfRecording_ruleNamedLikeKey(t *testing.T) {
	const story = `store redis postgres
resource stock=5
sql CREATE TABLE t (n INT)
rule %s <= 0: SELECT count(*) FROM t
client A: acquire; change stock=-1; INSERT INTO t VALUES (1); release`
	want := shownFor(t, fmt.Sprintf(story, "zzz"))
	for _, name := range []string{"stock", "lock"} {
		if got := shownFor(t, fmt.Sprintf(story, name)); got != strings.ReplaceAll(want, "zzz", name) {
			t.Errorf("%s: got\n%s\nwant\n%s", name, got, want)
		}
	}
}

// The paused server executes B's request after B has given up.
func TestWaits_clientHasGivenUp(t *testing.T) {
	run := sceneOf(t, traceOf(t, `store postgres
param kind=sessionlock/pooled
client A: acquire; work 2s; release
client B: at 1s acquire timeout=5s; work 8s
fault pause postgres at 1.001s for 7s`))
	for _, change := range run.Waits {
		if len(change.Value) > 0 {
			t.Errorf("step %d shows %+v", change.Step, change.Value)
		}
	}
}

func TestLines_rowBesideUnusedStore(t *testing.T) {
	run := sceneOf(t, traceOf(t, `store redis postgres
sql CREATE TABLE t (id INT PRIMARY KEY)
sql INSERT INTO t VALUES (1)
client A[2] every 5ms: BEGIN; SELECT id FROM t WHERE id = 1 FOR UPDATE; work 20ms; COMMIT`))
	if free := run.Lanes[run.Lines[0].Lane.At(0)].Name.En; free != "postgres" {
		t.Errorf("the free row lies at %s", free)
	}
}

func TestOfRecording_conflictHeadline(t *testing.T) {
	got := shownFor(t, `store postgres
sql CREATE TABLE users (id INT PRIMARY KEY, name TEXT, age INT)
check no-conflict-error
client W[2] every 5ms: INSERT INTO users VALUES (1, 'ann', 30)`)
	lines := strings.Split(got, "\n")
	for i, want := range map[int][]string{1: {"errors from conflicts", "none"}, len(lines) - 1: {"W2's INSERT fails with", "duplicate"}} {
		_, headline, _ := strings.Cut(lines[i], " | ")
		if !strings.Contains(headline, want[0]) || !strings.Contains(headline, want[1]) || strings.Contains(headline, "'ann'") {
			t.Errorf("the headline is %q, want %q", headline, want)
		}
	}
}
