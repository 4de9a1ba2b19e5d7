package player

import (
	"testing"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/player/runs"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestSwitchVariant_sameInstant(t *testing.T) {
	a := start(t, 100, 30, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "2", "1", "l") // A sends its DEL at 402 ms, the second event of that time
	before := a.View().Content
	at := playerOf(a).cursor.Timeline().At(21)
	screentest.Press(a, "v")
	if got := playerOf(a).cursor.Timeline().At(playerOf(a).cursor.Step()); playerOf(a).cursor.Variant() != "compare-and-delete" || got != at {
		t.Errorf("variant %s at %d ns, want compare-and-delete at %d ns", playerOf(a).cursor.Variant(), got, at)
	}
	screentest.Press(a, "v")
	if a.View().Content != before {
		t.Errorf("switching there and back shows another screen:\n%s\nwant:\n%s", a.View().Content, before)
	}
}

func TestSwitchVariant_atBeginning(t *testing.T) {
	a := start(t, 100, 30, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "v")
	wantStep(t, a, 0)
}

func TestSwitchVariant_atEnd(t *testing.T) {
	a := start(t, 100, 30, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "G")
	end := playerOf(a).cursor.Step()
	screentest.Press(a, "v")
	wantStep(t, a, 0)
	screentest.Press(a, "v") // back again, without having moved
	wantStep(t, a, end)
}

func TestSwitchVariant_prefersMarks(t *testing.T) {
	run := func(marks ...trace.Mark) *runs.Run {
		r := &tracetest.Tape{}
		for _, what := range []string{"first", "second", "third"} {
			r.Add(0, trace.Event{Actor: "A", Kind: trace.KindNote, Text: what})
		}
		r.Add(5, trace.Event{Actor: "A", Kind: trace.KindNote, Text: "later"})
		r.Add(9, trace.Event{Actor: "A", Kind: trace.KindNote, Text: "last"})
		tr := r.Trace(trace.Header{Actors: []trace.Actor{{Name: "A", Role: trace.RoleClient}}}, marks...)
		return runOf(tr)
	}
	first := trace.Mark{Name: "first", Says: "first"}
	second := trace.Mark{Name: "second", Says: "second"}
	for _, c := range []struct {
		name   string
		marks  []trace.Mark // of the other variant
		from   int
		want   int
		before []trace.Mark
	}{
		{"no mark", nil, 1, 1, nil},
		{"from a step without a mark", []trace.Mark{first}, 2, 2, nil},
		{"another mark", []trace.Mark{first}, 2, 1, []trace.Mark{second}},
		{"the same mark", []trace.Mark{first, second}, 1, 1, []trace.Mark{first, second}},
		{"the same mark on another step", []trace.Mark{{Name: "first", Says: "third"}}, 1, 3, []trace.Mark{first}},
		{"the same mark at another time", []trace.Mark{{Name: "first", At: 5 * tracetest.Milli}}, 1, 4, []trace.Mark{first}},
		{"a mark of another instant", []trace.Mark{first}, 4, 4, nil},
	} {
		t.Run(c.name, func(t *testing.T) {
			p := playerOf(start(t, 80, 24, options{Lesson: tracetest.MisDeleteID}))
			p.mover.Show(wrong, run(c.before...), c.from)
			p.variants.Known(right).Prepared = run(c.marks...).Prepared
			p.flip(right)
			if p.cursor.Step() != c.want {
				t.Errorf("leads to step %d, want %d", p.cursor.Step(), c.want)
			}
		})
	}
}
