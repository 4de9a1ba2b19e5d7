package runview

import (
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/timeline"
	"github.com/lockstep-sim/lockstep/internal/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
)

func TestLayLanes_orderAndFolding(t *testing.T) {
	actors := func(clients int) []trace.Actor {
		var out []trace.Actor
		for i := range clients {
			out = append(out, trace.Actor{Name: string(rune('A' + i)), Role: trace.RoleClient})
		}
		return append(out, trace.Actor{Name: "redis", Role: trace.RoleStore}, trace.Actor{Name: "stock", Role: trace.RoleResource})
	}
	for _, c := range []struct {
		clients, width, first int
		want                  []string
	}{
		{1, 60, 0, []string{"A", "redis", "stock"}},
		{2, 60, 0, []string{"A", "redis", "stock", "B"}},
		{3, 60, 0, []string{"A", "B", "redis", "stock", "C"}},
		{3, 24, 0, []string{"A", "redis", "B", "+2"}},
		{12, 100, 0, []string{"A", "B", "redis", "stock", "C", "D", "E-L"}},
		{12, 100, 4, []string{"E", "F", "redis", "stock", "G", "H", "+8"}},
		{12, 100, 99, []string{"I", "J", "redis", "stock", "K", "L", "A-H"}},
		{3, 6, 0, []string{"+5"}},
	} {
		set := layLanes(actors(c.clients), c.width, c.first)
		var names []string
		for _, l := range set.lanes {
			names = append(names, l.name)
		}
		if !slices.Equal(names, c.want) {
			t.Errorf("%d clients on %d columns: got %v, want %v", c.clients, c.width, names, c.want)
		}
	}
}

func TestHoldingText_eachServer(t *testing.T) {
	line := timeline.New(tracetest.Servers([]string{"n1", "n2", "n3"}, nil,
		tracetest.Has("n1", "A#1", "A"), tracetest.Has("n2", "B#1", "B"), tracetest.Has("n3", "", "C", "A"), tracetest.Has("n3", "", "C", "B", "A"),
		tracetest.Is("n1", trace.StateCrashed)))
	for step, want := range [][3]string{{}, {"A"}, {"A", "B"}, {"A", "B", "A,C"}, {"A", "B", "A+2"}, {"", "B", "A+2"}} {
		for i, has := range want {
			if got := holdingText(line.State(step, i).Holding); got != has {
				t.Errorf("step %d: server %d shows %q, want %q", step, i+1, got, has)
			}
		}
	}
}

func TestShortAction_keepsWords(t *testing.T) {
	if got := shortAction((&trace.Event{Kind: trace.KindCall, Text: "acquire timeout=5s write"}).Act())[0]; got != "acquire write" {
		t.Errorf("got %q", got)
	}
}

func TestLegend_signsOfRows(t *testing.T) {
	v := &laneView{scene: sceneAt(tracetest.Late(), 0)}
	for _, kind := range []trace.Kind{
		trace.KindCall, trace.KindReturn, trace.KindReceive, trace.KindLost, trace.KindExpire, trace.KindFault, trace.KindResume, trace.KindNote,
	} {
		sign, _ := v.signOf(&trace.Event{Kind: kind})
		if !slices.ContainsFunc(Legend(v.Theme), func(m looks.Meaning) bool { return strings.Contains(m.Sign, sign) }) {
			t.Errorf("the legend lacks %q, the sign of %s", sign, kind)
		}
	}
}
