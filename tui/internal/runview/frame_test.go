package runview_test

import (
	"flag"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/sim/trace"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/runview"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

var update = flag.Bool("update", false, "rewrite the golden files")

var theme = looks.NewTheme(false, looks.NoColor, looks.BackgroundUnknown)

// open returns a view at 80×24 of the first lesson whose id begins with id.
func open(t testing.TB, lib catalog.Library, id, variant string) runview.View {
	t.Helper()
	for _, c := range lib.Chapters(i18n.English) {
		for _, l := range c.Lessons {
			if strings.HasPrefix(l.ID, id) {
				return openLesson(t, lib, l, variant)
			}
		}
	}
	t.Fatalf("no lesson %s", id)
	return runview.View{}
}

func openLesson(t testing.TB, lib catalog.Library, l catalog.Lesson, variant string) runview.View {
	t.Helper()
	rec, err := lib.Open(t.Context(), l.ID, variant)
	if err != nil {
		t.Fatal(err)
	}
	return runview.View{
		Theme: theme, Settings: runview.Settings{HideFuture: true}, Lang: i18n.English, Width: 80, Height: 24,
		Lesson: l, Variant: variant, Run: runview.NewRun(rec, lib.Source), VariantKey: "v", TextKey: "t",
	}
}

// sample returns the sample run at the step in which A deletes B's lock.
func sample(t testing.TB) runview.View {
	v := open(t, &screentest.Fixtures{}, "redis/02", "del-unlock")
	v.Cursor = 22
	return v
}

func show(v *runview.View, tr *trace.Trace) {
	v.Lesson, v.Variant = catalog.Lesson{Title: "sample"}, ""
	v.Run, v.Cursor = runview.NewRun(&catalog.Recording{Trace: tr}, (&screentest.Fixtures{}).Source), tr.Len()
}

func styled(v runview.View, on func(cells.Look) string) string {
	c := v.Canvas(v.Width, v.Height)
	v.Frame().Draw(c.Area())
	return c.String(on)
}

func draw(v runview.View) string { return styled(v, func(cells.Look) string { return "" }) }

// screens change the sample into each kind of screen.
var screens = map[string]func(*runview.View){
	"step":    func(v *runview.View) { v.Yours = []string{"A pauses 300 ms"} },
	"chinese": func(v *runview.View) { v.Lang, v.Cursor, v.Focus = i18n.Chinese, 12, runview.PaneStore },
	"asking":  func(v *runview.View) { v.Asking, v.HideFuture, v.Panel, v.Cursor = true, false, 9, 21 },
	"ascii-future": func(v *runview.View) {
		v.Theme, v.HideFuture, v.Own, v.Cursor = looks.NewTheme(true, looks.NoColor, looks.BackgroundUnknown), false, true, 9
	},
	"beside": func(v *runview.View) {
		o := *v
		show(&o, tracetest.MisDelete("script"))
		v.Beside = &runview.Other{Variant: "script", Run: o.Run, Own: true}
	},
	"presenting": func(v *runview.View) {
		v.Presenting, v.Asking, v.Cursor = true, true, 21
		v.Prompt = []string{"Who owns the lock afterwards?", "1  A", "2  B", "3  C", "4  nobody"}
		v.Command = "lockstep play redis/02 --variant del --at 402ms --if 'pause A at 102ms for 3ms'"
	},
	"faults": func(v *runview.View) { show(v, tracetest.LongPause()); v.Cursor++ },
	"crowd":  func(v *runview.View) { show(v, tracetest.Crowd(1000, 12)) },
}

func TestDraw_golden(t *testing.T) {
	for name, change := range screens {
		sizes := [][2]int{{80, 24}}
		if name == "step" || name == "beside" || name == "presenting" {
			sizes = append(sizes, [2]int{40, 12}, [2]int{120, 40}, [2]int{200, 50})
		}
		v, got, file := sample(t), "", "testdata/"+name+".golden"
		change(&v)
		for _, size := range sizes {
			v.Width, v.Height = size[0], size[1]
			got += fmt.Sprintf("== %d×%d\n%s\n", v.Width, v.Height, strings.TrimRight(draw(v), "\n"))
		}
		if *update {
			if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if want, err := os.ReadFile(file); string(want) != got {
			t.Errorf("%s differs (%v); got\n%s", file, err, got)
		}
	}
}

func TestDraw_leavesPanelAndFooterBlank(t *testing.T) {
	for name, change := range screens {
		v := sample(t)
		change(&v)
		for i := range 700 { // the periods share no factor, so the settings meet in many ways
			v.Width, v.Height = []int{40, 79, 80, 120, 160}[i%5], 12+i%29
			v.Panel, v.Enlarged, v.FirstLane = []int{0, 0, 0, 0, 3, 12, 99}[i%7], i%11 < 2, i%13
			v.Focus, v.Cursor = runview.Pane(i)%runview.NumPanes, i%47%(v.Run.Timeline.Len()+2)
			if name == "crowd" && i%17 > 0 {
				continue
			}
			f, frame := v.Frame(), draw(v)
			if below := strings.Split(frame, "\n")[v.Height-1-f.Panel().H:]; strings.Join(below, "") != "" {
				t.Fatalf("%s, case %d:\n%s", name, i, frame)
			}
		}
	}
}

func TestDraw_onlyAWrongBeliefIsLoud(t *testing.T) {
	got := styled(sample(t), func(l cells.Look) string { return map[bool]string{true: "«"}[l&cells.Reverse != 0] })
	if strings.Count(got, "«") != 1 || !strings.Contains(got, "«≠ thinks it has it") {
		t.Error(got)
	}
}

func TestDraw_oldCodeIsFaint(t *testing.T) {
	v := sample(t)
	for _, v.Height = range []int{24, 40} {
		for step, want := range map[int]bool{3: true, 12: false} {
			v.Cursor = step
			got := styled(v, func(l cells.Look) string { return map[bool]string{true: "«"}[l != looks.Dim] })
			before, _, found := strings.Cut(got, "ok, err := m.rdb.SetNX")
			if bright := strings.Contains(before[strings.LastIndexByte(before, '\n'):], "«"); !found || bright != want {
				t.Errorf("step %d:\n%s", step, got)
			}
		}
	}
}

func TestDraw_ownersStayDistinct(t *testing.T) {
	v, tape := sample(t), &tracetest.Tape{}
	for _, pod := range []string{"pod1", "pod2"} {
		tape.Add(1, tracetest.Has("redis", pod+"#1", pod))
	}
	show(&v, tape.Trace(trace.Header{Lock: "k", Actors: tracetest.ActorsOf("redis", "pod1", "pod2")}))
	if got := draw(v); !strings.Contains(got, "┃pod1") || !strings.Contains(got, "┃pod2") {
		t.Error(got)
	}
}

func TestDraw_headExplainsSeemingContradictions(t *testing.T) {
	grant := func(id string) trace.Event { return tracetest.Owned(tracetest.Has("n1", id, "A"), "A", id) }
	for want, tr := range map[string]*trace.Trace{
		"≠ still relies on A#1 A#2 owns the lock": tracetest.Servers([]string{"n1"}, nil, tracetest.Thinks(grant("A#1")), grant("A#2")),
		"A, not counted the lock is free":         tracetest.Servers([]string{"n1", "n2"}, []string{"n2"}, tracetest.Has("n1", "A#1", "A")),
	} {
		v := sample(t)
		show(&v, tr)
		v.Width = 120
		if got := draw(v); !strings.Contains(strings.Join(strings.Fields(got), " "), want) {
			t.Errorf("want %q in\n%s", want, got)
		}
	}
}

func TestFind_onlyShownSteps(t *testing.T) {
	v := sample(t)
	if hits := v.Find("rule broken"); len(hits) != 1 || hits[0] != v.Cursor {
		t.Errorf("got %v", hits)
	}
}
