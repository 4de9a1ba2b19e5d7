package app_test

import (
	"context"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
	"github.com/lockstep-sim/lockstep/tui/tuitest"
)

// newQuickLab returns the real content with a [quickLab]. It does not watch files, which never ends.
func newQuickLab(t *testing.T, sc *script.Scenario, runs int) *catalog.Content {
	c := extras.Content(sc)
	c.Library, c.Lab = unwatched{c.Library}, quickLab{c.Lab, t.TempDir(), runs}
	return c
}

type unwatched struct{ catalog.Library }

func (unwatched) Watches(string) bool { return false }

// quickLab is the real lab with short searches and a directory for saved files.
type quickLab struct {
	catalog.Lab
	dir  string
	runs int // after which a search is stopped
}

func (l quickLab) Save(ctx context.Context, s catalog.Setup, _, name string) (string, error) {
	return l.Lab.Save(ctx, s, l.dir, name)
}

func (l quickLab) Search(s catalog.Setup) catalog.Search { return quickSearch{l.Lab.Search(s), l.runs} }

type quickSearch struct {
	catalog.Search
	runs int
}

func (s quickSearch) Next(ctx context.Context, report func(catalog.SearchProgress)) (*catalog.SearchResult, error) {
	ctx, stop := context.WithCancel(ctx)
	defer stop()
	var runs atomic.Int64
	return s.Search.Next(ctx, func(p catalog.SearchProgress) {
		report(p)
		if runs.Add(1) >= int64(s.runs) {
			stop()
		}
	})
}

// orders returns a library with a scenario that does not change when lessons are edited.
func orders(t *testing.T) (lib *catalog.Content, id string) {
	t.Helper()
	sc, err := script.ParseFile("testdata/orders.scn")
	if err != nil {
		t.Fatal(err)
	}
	return newQuickLab(t, sc, 10_000), sc.ID
}

// actingScreens lists the screens in which the user acts, with the keys that lead to them.
var actingScreens = []struct{ name, variant, at, keys string }{
	{"question", "del", "402ms", ""},
	{"answer", "del", "402ms", "2"},
	{"presenting", "del", "402ms", "p"},
	{"variants", "del", "403ms", "v"},
	{"whatif", "compare-and-delete", "102ms", "w"},
	{"guess", "compare-and-delete", "102ms", "w enter"},
	{"changed", "compare-and-delete", "102ms", "w enter 1"},
	{"unchanged", "compare-and-delete", "102ms", "w left left enter 1"},
	{"compared", "compare-and-delete", "102ms", "w enter 1 c m m"},
	{"command", "compare-and-delete", "102ms", "w enter 1 y"},
	{"broken", "compare-and-delete", "102ms", "b"},
}

func TestActing_golden(t *testing.T) {
	lib, id := orders(t)
	for _, s := range actingScreens {
		t.Run(s.name, func(t *testing.T) {
			a, _ := open(t, lib, tui.Options{Lesson: id, Variant: s.variant, At: s.at})
			screentest.Resize(a, 80, 24)
			screentest.Press(a, strings.Fields(s.keys)...)
			app.CompareSizes(t, s.name, a)
		})
	}
	t.Run("searching", func(t *testing.T) {
		a, _ := open(t, lib, tui.Options{Lesson: id, At: "102ms"})
		screentest.Resize(a, 80, 24)
		a.Update(screentest.KeyMsg("b"))
		app.CompareSizes(t, "searching", a)
	})
}

func TestActing_asciiWithoutColour(t *testing.T) {
	lib, id := orders(t)
	plain := regexp.MustCompile("^([ -~\n]|\x1b\\[([0147];)*[0147]?m)*$") // bold, underline, reverse
	for _, s := range actingScreens {
		a, _ := open(t, lib, tui.Options{Lesson: id, Variant: s.variant, At: s.at, ASCII: true})
		screentest.Resize(a, 80, 24)
		screentest.Press(a, strings.Fields(s.keys)...)
		if !plain.MatchString(a.View().Content) {
			t.Errorf("%s: %q", s.name, a.View().Content)
		}
	}
}

func TestActing_nextSession(t *testing.T) {
	lib, id := orders(t)
	opts := tui.Options{
		Lesson: id, At: "303ms", Changes: &catalog.Change{If: []string{"pause A at 102ms for 300ms"}, Set: []string{"work=500ms"}},
		ProgressFile: filepath.Join(t.TempDir(), "progress.json"),
	}
	a, _ := open(t, lib, opts)
	screentest.Resize(a, 80, 24)
	screentest.Press(a, "w", "up", "up", "enter", "ctrl+u", "gc", "enter", "q")

	a, _ = open(t, lib, tui.Options{Lesson: id, ProgressFile: opts.ProgressFile})
	screentest.Resize(a, 80, 24)
	screentest.Press(a, "v", "y")
	screentest.WantSeen(t, a, "✎ gc", "--if 'pause A at 102ms for 300ms'", "--set work=500ms")
	screentest.Press(a, "w", "up", "enter")
	screentest.WantSeen(t, a, "Saved as a scenario file")
	if _, err := script.ParseFile(filepath.Join(lib.Lab.(quickLab).dir, "gc.scn")); err != nil {
		t.Error(err)
	}
}

func TestWhatIf_typedLength(t *testing.T) {
	lib, id := orders(t)
	for _, c := range []struct{ keys, shown, runs string }{
		{"390", "pauses for ◂ 390 ms ▸", "for 390ms'"},
		{"45s", "pauses for ◂ 45 s ▸", "for 45s'"},
		{"1m30s", "pauses for ◂ 90 s ▸", "for 90s'"},
		{"right 2", "pauses for ◂ 2 s ▸", "for 2s'"}, // in place of 1 s
		{"39x backspace", "pauses for ◂ 39 ms ▸", "for 39ms'"},
		{"390 left", "pauses for ◂ 50 ms ▸", "for 50ms'"},
		{"390 esc", "pauses for ◂ 300 ms ▸", "for 300ms'"},
		{"down down down 250", "from redis for ◂ 250 ms ▸", "from 102ms to 352ms'"},
		{"G up 390", "◂ 390 ms ▸ instead of", "=390ms"},
		{"45x", `◂ ? ▸   bad duration "45x"`, ""},
		{"-5", `◂ ? ▸   bad duration "-5"`, ""},
		{"G up up 0", "at least 10ms", ""},
		{"down 5", "crashes   this has no duration", ""},
	} {
		t.Run(c.keys, func(t *testing.T) {
			a, _ := open(t, lib, tui.Options{Lesson: id, Variant: "compare-and-delete", At: "102ms"})
			screentest.Resize(a, 80, 24)
			screentest.Press(a, strings.Fields("w "+c.keys)...)
			screentest.WantSeen(t, a, c.shown)
			screentest.Press(a, "enter")
			if c.runs == "" {
				screentest.WantSeen(t, a, "What if", c.shown, "[compare-and-delete]")
				return
			}
			screentest.Press(a, "y")
			screentest.WantSeen(t, a, c.runs)
		})
	}
}

func TestWhatIf_pastedLength(t *testing.T) {
	lib, id := orders(t)
	a, _ := open(t, lib, tui.Options{Lesson: id, Variant: "compare-and-delete", At: "102ms"})
	screentest.Resize(a, 80, 24)
	screentest.Press(a, "w")
	a.Update(tea.PasteMsg{Content: "q5"}) // as a key, q would close the menu
	screentest.WantSeen(t, a, "pauses for ◂ 300 ms ▸")
	a.Update(tea.PasteMsg{Content: "45s\n"})
	screentest.WantSeen(t, a, "pauses for ◂ 45 s ▸")
	screentest.Press(a, "enter", "y")
	screentest.WantSeen(t, a, "for 45s'")
}

func TestWhatIf_typedLengthInNextSession(t *testing.T) {
	lib, id := orders(t)
	opts := tui.Options{
		Lesson: id, Variant: "compare-and-delete", At: "102ms", ProgressFile: filepath.Join(t.TempDir(), "progress.json"),
	}
	a, _ := open(t, lib, opts)
	screentest.Resize(a, 80, 24)
	screentest.Press(a, "w", "11m0.5s", "enter", "1", "q", "q")

	a, _ = open(t, lib, tui.Options{Lesson: id, ProgressFile: opts.ProgressFile})
	screentest.Resize(a, 80, 24)
	screentest.Press(a, "3", "v", "y")
	screentest.WantSeen(t, a, "for 11m0.5s'")
}

// BenchmarkLessonFrame draws 200×50 cells at the first broken rule. The limit is 5 ms.
func BenchmarkLessonFrame(b *testing.B) {
	for _, c := range [][2]string{{tracetest.MisDeleteID, "del"}, {"zookeeper/02-herd", "herd-1000"}} {
		b.Run(c[1], func(b *testing.B) {
			a, p := open(b, extras.Content(nil), tui.Options{Lesson: c[0], Variant: c[1]})
			a.Theme = looks.NewTheme(false, looks.Colors256, looks.BackgroundUnknown)
			screentest.Resize(a, 200, 50)
			p.MoveTo(p.View().Shown.Run.Trace.Violations()[0].Step)
			a.View() // lays the run out
			for b.Loop() {
				a.View()
			}
		})
	}
}

// BenchmarkFirstScreen starts the program with the real lessons. The limit is 300 ms.
func BenchmarkFirstScreen(b *testing.B) {
	for _, c := range [][2]string{{"list", ""}, {"lesson", tracetest.MisDeleteID}} {
		b.Run(c[0], func(b *testing.B) {
			for b.Loop() {
				if _, err := tuitest.Frame(b.Context(), extras.Content(nil), tui.Options{Lesson: c[1]}, 200, 50, 0); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

// BenchmarkWhatIf goes from the key w to the changed run on the screen. The limit is 100 ms.
func BenchmarkWhatIf(b *testing.B) {
	for b.Loop() {
		b.StopTimer()
		a, _ := open(b, extras.Content(nil), tui.Options{Lesson: tracetest.MisDeleteID, At: "102ms"})
		screentest.Resize(a, 200, 50)
		b.StartTimer()
		screentest.Press(a, "w", "enter")
		a.View()
	}
}
