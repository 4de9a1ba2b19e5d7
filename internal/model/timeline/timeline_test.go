package timeline

import (
	"fmt"
	"reflect"
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/model/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

func TestChangedAt_latestChange(t *testing.T) {
	line := New(tracetest.MisDelete("del-unlock"))
	for step, want := range map[int]int{0: 0, 2: 0, 3: 3, 12: 3, 13: 13} {
		if got := line.ChangedAt(step, trace.KeyID{Store: "redis", Key: tracetest.LockKey}); got != want {
			t.Errorf("step %d: changed at %d, want %d", step, got, want)
		}
	}
}

func TestOwnerChanges_outages(t *testing.T) {
	down, up, granted := tracetest.Is("n1", trace.StateCrashed), tracetest.Is("n1", trace.StateRunning), tracetest.Has("n1", "A#1", "A")
	line := New(tracetest.Servers([]string{"n1"}, nil, down, up, granted, granted, tracetest.Has("n1", "A#2", "A"), down))
	var got []string
	for step := range line.Len() + 1 {
		for _, c := range line.OwnerChanges(step) {
			got = append(got, fmt.Sprintf("%d %s=%s", step, c.Lock, c.Tally.Grant))
		}
	}
	if want := []string{"3 k=A#1", "5 k=A#2", "6 k="}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestWaits_locksAndRows(t *testing.T) {
	for _, c := range []struct {
		run  *trace.Trace
		want []Wait
	}{
		{tracetest.MisDelete("del-unlock"), nil},
		{tracetest.Crowd(2, 2), []Wait{{Actor: "w2", What: tracetest.LockKey, For: []string{"w1"}, Store: ""}}},
		{tracetest.Transactions(), []Wait{
			{Actor: "B", What: "row 1", For: []string{"A"}, Store: "mysql"},
			{Actor: "W2", What: "row 1", For: []string{"A", "B"}, Store: "mysql"},
			{Actor: "W10", What: "row 1", For: []string{"A", "B", "W2"}, Store: "mysql"},
		}},
	} {
		end := New(c.run).Snapshot(c.run.Len())
		if got := end.Waits(); !reflect.DeepEqual(got, c.want) {
			t.Errorf("got %v, want %v", got, c.want)
		}
	}
}
