package player

import (
	"testing"

	"github.com/lockstep-sim/lockstep/internal/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// queue returns a run in which five clients watch the first node and one the second.
func queue() *trace.Trace {
	t := &tracetest.Tape{}
	e := trace.Event{Actor: "zk", Kind: trace.KindNote, Text: "all wait", Changes: []trace.KeyChange{
		{Store: "zk", Key: "lock-1", Value: "A#1", Session: "A"}, {Store: "zk", Key: "lock-2", Value: "B#1", Session: "B"},
	}}
	for _, c := range []string{"F", "B", "E", "C", "D"} {
		e.Watches = append(e.Watches, trace.WatchChange{Store: "zk", Actor: c, Key: "lock-1"})
	}
	e.Watches = append(e.Watches, trace.WatchChange{Store: "zk", Actor: "A", Key: "lock-2"})
	t.Add(1, e)
	return t.Trace(trace.Header{Actors: tracetest.ActorsOf("zk", "A", "B", "C", "D", "E", "F")})
}

func TestDraw_transactions(t *testing.T) {
	a := openTrace(t, catalog.English, tracetest.Transactions())
	screentest.Press(a, "tab", "tab", "z")
	screentest.WantSeen(t, a, "A in transaction · holds row 1 · sees stock=3", "B waits for row 1 (A)")
}

func TestDraw_watchers(t *testing.T) {
	a := openTrace(t, catalog.English, queue())
	screentest.Press(a, "tab", "tab", "z")
	screentest.WantSeen(t, a, "lock-1 = A#1", "watched by B, C, D +2", "lock-2 = B#1", "watched by A", "with the session of B")
	screentest.Press(a, "L")
	screentest.WantSeen(t, a, "监听者：B, C, D +2")
}

func TestDraw_rowStatus(t *testing.T) {
	a := openTrace(t, catalog.English, tracetest.Transactions())
	screentest.WantSeen(t, a, "A holds row 1 · waiting for row 1: B, W2, W10")
	playerOf(a).MoveTo(0)
	screentest.WantSeen(t, a, "no row is locked")
}

func TestDraw_tallies(t *testing.T) {
	one, three := []string{"redis"}, []string{"n1", "n2", "n3"}
	counted := tracetest.Has("redis", "")
	counted.Holdings[0].Count = 3
	releasing := "release"
	for _, c := range []struct {
		name    string
		servers []string
		trusted []string
		steps   []trace.Event
		en, zh  string
	}{
		{"one server", one, nil, []trace.Event{tracetest.Has("redis", "A#1", "A")}, "store says: A", "存储中：A"},
		{"several share it", one, nil, []trace.Event{tracetest.Has("redis", "", "A", "B")}, "store says: A, B share it", "存储中：A、B 共享"},
		{"a number without names", one, nil, []trace.Event{counted}, "store says: a count of 3", "存储中：计数 3"},
		{"a server that is down", one, nil, []trace.Event{tracetest.Is("redis", trace.StateCrashed)}, "store: down", "存储：已停机"},
		{"a majority", three, nil, []trace.Event{tracetest.Has("n1", "A#1", "A"), tracetest.Has("n3", "A#1", "A")}, "store says: A (2 of 3)", "存储中：A（2/3）"},
		{"no majority", three, nil, []trace.Event{tracetest.Has("n1", "A#1", "A"), tracetest.Has("n3", "B#1", "B")},
			" A has 1, B has 1 of 3 servers, no majority", " A 有 1 台、B 有 1 台（共 3 台），未过半数"},
		{"perhaps a majority", three, nil, []trace.Event{tracetest.Has("n1", "A#1", "A"), tracetest.Is("n2", trace.StateCrashed)},
			" A has 1 of 3 servers, 1 down", " A 有 1 台（共 3 台），1 台停机"},
		{"a primary in office", three, three[1:2], []trace.Event{tracetest.Has("n1", "A#1", "A")}, "n2 says: free", "n2 上：空闲"},
		{"another grant of the same client", one, nil,
			[]trace.Event{tracetest.Thinks(tracetest.Owned(trace.Event{Actor: "redis", Kind: trace.KindNote, Text: "x"}, "A", "A#2"))},
			"≠ A believes in A#1 · store says: A#2", "≠ A 认为 A#1 有效 · 存储中：A#2"},
		{"a release under way", one, nil,
			[]trace.Event{tracetest.Has("redis", "A#1", "A"), {Actor: "A", Kind: trace.KindCall, Text: "release", Doing: &releasing}},
			"A is giving it back · store says: A", "A 正在归还锁 · 存储中：A"},
		{"no store", nil, nil, []trace.Event{tracetest.Thinks(trace.Event{Actor: "A", Kind: trace.KindReturn, Text: "x"})},
			" A believes it holds · no shared lock", " A 认为自己持有 · 没有共享的锁"},
	} {
		t.Run(c.name, func(t *testing.T) {
			a := openTrace(t, catalog.English, tracetest.Servers(c.servers, c.trusted, c.steps...))
			playerOf(a).MoveTo(len(c.steps))
			screentest.WantSeen(t, a, c.en)
			screentest.Press(a, "L")
			screentest.WantSeen(t, a, c.zh)
		})
	}
}

func TestDraw_endedLease(t *testing.T) {
	a := start(t, 120, 40, options{Lesson: "redis/15-long-pause"})
	playerOf(a).MoveTo(7)
	screentest.WantSeen(t, a, "A believes it holds until 10 s")
	playerOf(a).MoveTo(14) // it is 11 s, and A sleeps
	screentest.WantSeen(t, a, "≠ A believes it still holds (its lease ended at 10 s)")
}
