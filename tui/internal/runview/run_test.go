package runview

import (
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func runOf(tr *trace.Trace) *Run {
	return NewRun(&catalog.Recording{Trace: tr}, (&screentest.Fixtures{}).Source)
}

func sceneAt(tr *trace.Trace, step int) *scene {
	return newScene(View{Theme: looks.NewTheme(false, false, looks.BackgroundUnknown), Run: runOf(tr), Cursor: step})
}

// rowsOf returns the kinds of a step's rows.
func rowsOf(t *Run, step int) []rowKind {
	var kinds []rowKind
	for _, r := range t.rows {
		if r.step == step {
			kinds = append(kinds, r.kind)
		}
	}
	return kinds
}

func TestNewRun_rows(t *testing.T) {
	run := runOf(tracetest.MisDelete("del-unlock"))
	for _, c := range []struct {
		name string
		step int
		want []rowKind
	}{
		{"the beginning", 0, []rowKind{rowEvent}},
		{"a step at once", 2, []rowKind{rowEvent}},
		{"98 ms of silence before B tries", 7, []rowKind{rowGap, rowEvent}},
		{"A works on without a lease", 12, []rowKind{rowGap, rowEvent, rowParted}},
		{"DEL takes B's lock", 22, []rowKind{rowEvent, rowParted, rowBroken}},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := rowsOf(run, c.step); !slices.Equal(got, c.want) {
				t.Errorf("got %v, want %v", got, c.want)
			}
			if r := run.rows[run.rowOf[c.step]]; r.kind != rowEvent || r.step != c.step {
				t.Errorf("rowOf leads to %+v", r)
			}
		})
	}
}

// BenchmarkOpen prepares a run of 10,000 events.
func BenchmarkOpen(b *testing.B) {
	tr := tracetest.Crowd(6, 2500)
	b.ReportAllocs()
	for b.Loop() {
		runOf(tr)
	}
}

// BenchmarkOpenHerd prepares a run of 1,000 clients and 20,000 events.
func BenchmarkOpenHerd(b *testing.B) {
	tr := tracetest.Crowd(1000, 5_000)
	b.ReportAllocs()
	for b.Loop() {
		runOf(tr)
	}
}

// BenchmarkSearchHerd searches 100,000 events for the first time.
func BenchmarkSearchHerd(b *testing.B) {
	s := sceneAt(tracetest.Crowd(1000, 25_000), 0)
	for b.Loop() {
		s.Run.searched = nil
		s.Find("deleted")
	}
}
