package runner

import (
	"fmt"
	"runtime"
	"slices"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// crowd returns a scenario in which clients queue for one lock.
func crowd(store string, clients int) string {
	const text = "store %s\nvariant v expect no-violation\nclient A[%d] every 1ms: acquire; work 10ms; release\n"
	return fmt.Sprintf(text, store, clients)
}

// bytesPerEvent returns what a run allocates for each of its events.
func bytesPerEvent(t *testing.T, text string) uint64 {
	t.Helper()
	var before, after runtime.MemStats
	runtime.ReadMemStats(&before)
	events := runFile(t, text).Len()
	runtime.ReadMemStats(&after)
	return (after.TotalAlloc - before.TotalAlloc) / uint64(events)
}

// An event grows with the queue only where its data do: in a listing of the queue, and when a row changes hands.
func TestRun_crowdGrowth(t *testing.T) {
	sweep.Wide(t)
	for store, growth := range map[string]float64{"consul": 1.3, "etcd": 1.3, "zookeeper": 2, "row": 2.5} {
		t.Run(store, func(t *testing.T) {
			const briefly = "until 400ms\n"
			runFile(t, crowd(store, 2)) // it prepares what all runs share
			few, many := bytesPerEvent(t, crowd(store, 30)+briefly), bytesPerEvent(t, crowd(store, 240)+briefly)
			if float64(many) > growth*float64(few) {
				t.Errorf("an event takes %d bytes among 30 clients, and %d among 240", few, many)
			}
		})
	}
}

func TestRun_blockersInLongQueue(t *testing.T) {
	tr := runFile(t, `store row
variant v expect no-violation
client H: acquire; work 100ms; release
client W[30] every 1ms: at 10ms acquire; work 100ms; release
until 300ms
`)
	// queue returns the first n waiters after those that have left.
	queue := func(left, n int) (names []string) {
		for i := range n {
			names = append(names, fmt.Sprint("W", left+i+1))
		}
		return names
	}
	for _, c := range []struct {
		at     time.Duration
		waiter string
		want   []string
	}{
		{90 * time.Millisecond, "W2", []string{"H", "W1"}},
		{90 * time.Millisecond, "W21", slices.Concat([]string{"H"}, queue(0, 19), []string{trace.AndMore})},
		{90 * time.Millisecond, "W22", []string{"H", trace.AndMore}},
		{150 * time.Millisecond, "W22", append(queue(0, 20), trace.AndMore)},
		{150 * time.Millisecond, "W30", []string{"W1", trace.AndMore}},
		{250 * time.Millisecond, "W30", []string{"W2", trace.AndMore}},
	} {
		got := tr.At(tr.StepBefore(int64(c.at))).Sessions[trace.SessionID{Store: "postgres", Name: c.waiter}].For
		if !slices.Equal(got, c.want) {
			t.Errorf("at %v, %s waits for %v, want %v", c.at, c.waiter, got, c.want)
		}
	}
}

func TestRun_deadlockBehindCrowd(t *testing.T) {
	runFile(t, `store mysql
sql CREATE TABLE t (id INT PRIMARY KEY, n INT)
sql INSERT INTO t VALUES (1, 0), (2, 0)
variant v expect no-violation
client A: BEGIN; UPDATE t SET n = 1 WHERE id = 1; work 200ms; UPDATE t SET n = 1 WHERE id = 2; COMMIT
client W[30] every 1ms: at 10ms UPDATE t SET n = 2 WHERE id = 1
client B: BEGIN; UPDATE t SET n = 3 WHERE id = 2; work 300ms; UPDATE t SET n = 3 WHERE id = 1; COMMIT
expect B.UPDATE#2 = deadlock
until 1s
`)
}

// BenchmarkCrowd runs 1,000 clients that queue for one lock. Each store should take less than 3 s.
func BenchmarkCrowd(b *testing.B) {
	for _, store := range []string{"row", "etcd", "zookeeper"} {
		b.Run(store, func(b *testing.B) {
			sc, err := script.Parse("crowd.scn", []byte(crowd(store, 1000)))
			if err != nil {
				b.Fatal(err)
			}
			for b.Loop() {
				if _, err := (Settings{Scenario: sc}).Run(b.Context()); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}
