package scenarios_test

import (
	"errors"
	"flag"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/scenarios/internal/outcome"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

var (
	randomCases = flag.Int("random.cases", 3, "random scenarios for each kind of lock, each with up to three faults")
	randomSeed  = flag.Uint64("random.seed", 1, "seed of the random scenarios")
)

// correctKinds never take or prolong another client's lock, whatever goes wrong.
var correctKinds = []string{
	"consul", "etcd", "postgres", "rowlock", "sqlite", "sqlite/record", "zookeeper", "redis",
	"redis/fair", "redis/multi", "redis/read-write", "redis/redlock", "redis/reentrant", "redis/replicated", "redis/semaphore",
	"consul/textbook", "etcd/textbook", "postgres/textbook", "redis/textbook", "rowlock/textbook", "sqlite/textbook", "zookeeper/textbook",
}

// TestRun_randomFaults adds one random fault after another to random scenarios.
// Every run must end: no task may hang, panic or spin, and TestMain looks for
// goroutines that stay.
func TestRun_randomFaults(t *testing.T) {
	sweep.Only(t)
	for i, kind := range slices.Sorted(maps.Keys(script.Kinds)) {
		if len(script.Kinds[kind].Stores) == 0 {
			continue // it sends nothing
		}
		t.Run(kind, func(t *testing.T) {
			t.Parallel()
			d, completed := dice{rand.New(rand.NewPCG(*randomSeed, uint64(i)))}, 0
			for range *randomCases {
				text := d.workload(kind)
				last := runRandom(t, kind, text)
				for n := 0; n < 3 && last != nil; n++ {
					more := text + d.fault(last)
					if tr := runRandom(t, kind, more); tr != nil {
						text, last = more, tr
						completed++
					}
				}
			}
			t.Logf("%d runs with faults completed", completed)
			if completed == 0 {
				t.Error("no fault has struck")
			}
		})
	}
}

// runRandom returns nil for a run that ends with a message to its user: a fault is
// never reached, or a client waits for ever in a scenario without until.
func runRandom(t *testing.T, kind, text string) *trace.Trace {
	t.Helper()
	sc, err := script.Parse("random.scn", []byte(text))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	const horizon = 3 * time.Minute
	r, err := runner.Run(t.Context(), sc, "v", runner.Options{Limits: kernel.Limits{Time: horizon, Stall: time.Minute}})
	_, mistake := errors.AsType[script.Errors](err)
	if limit, ok := errors.AsType[*kernel.LimitError](err); mistake || ok && limit.At > kernel.Time(horizon) {
		return nil
	}
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	for _, v := range r.Trace.Violations() {
		if slices.Contains(correctKinds, kind) && strings.HasPrefix(v.Invariant, "only-owner-") {
			t.Errorf("false alarm of %s: %s", v.Invariant, v.Reason)
		}
	}
	if !strings.HasPrefix(kind, "rowlock") { // its trace does not show a grant that the client never learns of
		checkLastOwners(t, r)
	}
	if t.Failed() {
		t.Fatalf("in\n%s", text)
	}
	return r.Trace
}

// checkLastOwners compares the owners that are read from the lines of a trace with
// those of the run itself.
func checkLastOwners(t *testing.T, r *runner.Result) {
	t.Helper()
	read := map[string]string{}
	for _, f := range outcome.Read(r.Scenario, r.Variant, runner.Golden(r.Trace)) {
		read[f.Subject] = f.Value
	}
	truth := r.Trace.At(r.Trace.Len()).Truth
	for _, lock := range r.Scenario.Locks {
		if got, want := read["last owner of "+lock.Text], truth[lock.Text].Owner; got != want {
			t.Errorf("%s: the trace gives %s to %q, the run to %q", r.Variant, lock.Text, got, want)
		}
	}
}

func TestOutcome_lastOwnersOfLessons(t *testing.T) {
	each(t, func(t *testing.T, sc *script.Scenario) {
		for _, r := range runAll(t, sc) {
			checkLastOwners(t, r)
		}
	})
}
