package player

import (
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestShiftLanes_clients(t *testing.T) {
	for _, c := range []struct{ keys, first, group, notice string }{
		{"", "w1 ", "w6-w12", ""},
		{"u", "w6 ", "+7", "lanes from w6 on"},
		{"u u", "w8 ", "w1-w7", "lanes from w8 on"},
		{"u u U", "w3 ", "+7", "lanes from w3 on"},
		{"4 u", "w4 ", "+7", "lanes from w4 on"},
		{"9 9 u", "w8 ", "w1-w7", "lanes from w8 on"},
		{"U", "w1 ", "w6-w12", "lanes from w1 on"},
	} {
		a := start(t, 80, 24, options{Lesson: "why/02-granularity"})
		screentest.Press(a, strings.Fields(c.keys)...)
		screentest.WantSeen(t, a, c.notice)
		if head := strings.Split(screentest.Seen(a), "\n")[1]; !strings.Contains(head, " "+c.first) || !strings.Contains(head, c.group) {
			t.Errorf("%q: the lanes are %q, want %s first and %s at the end", c.keys, head, c.first, c.group)
		}
	}
}

func TestShiftLanes_allShown(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "u")
	screentest.WantSeen(t, a, "every lane is shown")
}

func TestShiftLanes_serversAfterClients(t *testing.T) {
	var h trace.Header
	for _, name := range []string{"A", "B", "C", "primary", "replica1", "replica2", "s1", "s2", "s3", "s4"} {
		role := trace.RoleStore
		if len(name) == 1 {
			role = trace.RoleClient
		}
		h.Actors = append(h.Actors, trace.Actor{Name: name, Role: role})
	}
	a := openTrace(t, catalog.English, trace.New(h, nil, nil))
	screentest.Resize(a, 80, 24)
	for _, c := range []struct{ key, want, notice string }{
		{"", "A primary rep…ca1 rep…ca2 s1 B +4", ""},
		{"u", "B primary rep…ca1 rep…ca2 s1 C +4", "lanes from B on"},
		{"u", "B primary s2 s3 s4 C +4", "lanes from s2 on"},
		{"u", "A primary rep…ca1 rep…ca2 s1 B +4", "lanes from A on"},
		{"u", "B primary rep…ca1 rep…ca2 s1 C +4", "lanes from B on"},
		{"u", "B primary s2 s3 s4 C +4", "lanes from s2 on"},
		{"U", "B primary rep…ca1 rep…ca2 s1 C +4", "lanes from B on"},
		{"U", "A primary rep…ca1 rep…ca2 s1 B +4", "lanes from A on"},
	} {
		if c.key != "" {
			screentest.Press(a, c.key)
		}
		screentest.WantSeen(t, a, c.notice)
		if head := strings.Join(strings.Fields(strings.Split(screentest.Seen(a), "\n")[1]), " "); head != c.want {
			t.Errorf("%q: the lanes are %q, want %q", c.key, head, c.want)
		}
	}
}

func TestShiftLanes_whileHidden(t *testing.T) {
	a := start(t, 40, 12, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "tab", "9", "9", "u")
	screentest.Resize(a, 80, 24)
	screentest.WantSeen(t, a, "0 ms")
}

func TestSharedLane_countsClients(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: "why/02-granularity"})
	screentest.Press(a, "9", "0", "l")
	screentest.WantSeen(t, a, "w6-w12", "3 hold · 7 wait", "w10: OK")
}

func TestSharedLane_servers(t *testing.T) {
	h := trace.Header{Actors: []trace.Actor{{Name: "A", Role: trace.RoleClient}, {Name: "B", Role: trace.RoleClient}}}
	for _, name := range []string{"n1", "n2", "n3", "n4", "n5", "n6", "n7", "n8"} {
		h.Actors = append(h.Actors, trace.Actor{Name: name, Role: trace.RoleStore})
	}
	tp := &tracetest.Tape{}
	tp.Call(0, "A", "acquire").Beliefs = []trace.Belief{{Actor: "A", Holds: true}}
	a := openTrace(t, catalog.English, tp.Trace(h))
	screentest.WantSeen(t, a, "n5-n8")
	if strings.Contains(screentest.Seen(a), "hold · ") {
		t.Errorf("servers are said to hold and wait:\n%s", screentest.Seen(a))
	}
}
