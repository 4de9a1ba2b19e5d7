package home

import (
	"image"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/internal/dev/golden"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/guide"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

const first, second, third = "why/02-granularity", "redis/02-del-mis-delete", "redis/15-long-pause"

// returning returns the start screen of a user who has finished the first lesson, and the
// command that loads its preview.
func returning(lib *catalog.Content) (*screen.App, tea.Cmd) {
	a := screentest.NewApp(lib, 0, 0)
	a.Global = append(a.Global, guide.Key(a))
	finish(a, first)
	Push(a, "")
	_, cmd := a.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	return a, cmd
}

func finish(a *screen.App, id string) {
	l := a.Chapters.Find(id)
	for _, v := range l.Variants {
		a.Progress.Finish(l, v.Name)
	}
}

func TestDraw_golden(t *testing.T) {
	a, _ := returning(new(screentest.Session).Content()) // without the figure, which has its own goldens
	a.Progress.SetResume(second, progress.Resume{Variant: "compare-and-delete", Step: 22, Time: "403 ms"})
	golden.Check(t, "testdata/home.golden", screentest.Gallery(a))
}

func TestPreview_loadsInTheBackground(t *testing.T) {
	lib := &screentest.Session{}
	a, load := returning(lib.Content())
	screentest.WantSeen(t, a, "Whose lock does DEL delete")
	if len(lib.Opened) > 0 || strings.Contains(screentest.Seen(a), "│ redis ") {
		t.Fatal("the first screen waits for a run")
	}
	screentest.Press(a, "A")
	screentest.Finish(a, load) // arrives below another screen
	screentest.Press(a, "q")
	screentest.WantSeen(t, a, "│ redis ")
	screentest.Press(a, "j", "k")
	if want := []string{second + " del-unlock", third + " fenced"}; !slices.Equal(lib.Opened, want) {
		t.Errorf("opened %q, want each of %q once", lib.Opened, want)
	}
}

func TestPreview_returnToCancelled(t *testing.T) {
	a, load := returning(new(screentest.Session).Content())
	screentest.Press(a, "j")
	screentest.Finish(a, load)
	screentest.Press(a, "k")
	screentest.WantSeen(t, a, "│ redis ")
}

func TestOpen_choosesWhatComesNext(t *testing.T) {
	a, _ := returning(new(screentest.Session).Content())
	a.Open = func(l catalog.Link) { finish(a, l.Lesson) }
	screentest.WantSeen(t, a, "1 of 3 · 11 min left")
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, "2 of 3 · 6 min left", "✓  2 DEL", "▸  3 A long pause")
	screentest.Press(a, "k", "enter") // repeating a lesson leaves the choice alone
	screentest.WantSeen(t, a, "▸  2 DEL", "see it again")
	screentest.Press(a, "j", "enter")
	screentest.WantSeen(t, a, "3 of 3 ", "▸A All lessons")
	screentest.Press(a, "enter")
	screentest.WantSeen(t, a, "▸ Failover")
}

func TestMenu_openByKeyChoiceAndClick(t *testing.T) {
	for i, d := range []struct{ key, name, want string }{
		{"i", "Interview", "All questions"}, {"e", "Exercises", "Broken lock 1"}, {"o", "Browser", "http://127.0.0.1"},
		{"A", "All lessons", "Locks on Redis"}, {"W", "Which lock?", "What if it is done twice?"},
	} {
		a, _ := returning(new(screentest.Session).Content())
		for _, open := range []func(){
			func() { screentest.Press(a, d.key) },
			func() { screentest.Click(t, a, d.name) },
			func() { screentest.Press(a, strings.Fields("tab "+strings.Repeat("j ", i)+"enter")...) },
		} {
			open()
			screentest.WantSeen(t, a, d.want)
			screentest.Press(a, "esc")
			screentest.WantSeen(t, a, "The course")
		}
	}
}

func TestMenu_browserOpensTheChosenLesson(t *testing.T) {
	lib := &screentest.Session{}
	a, _ := returning(lib.Content())
	screentest.Press(a, "o", "q", "A", "j", "o", "q", "q", "G", "o")
	if want := []string{second, "redis/09-failover", ""}; !slices.Equal(lib.Browsed, want) {
		t.Errorf("browsed %q, want %q", lib.Browsed, want)
	}
}

func TestMenu_onlyThoseOffered(t *testing.T) {
	a, _ := returning(screentest.Only(&screentest.Course{}))
	screentest.Press(a, "e", "o")
	screentest.WantSeen(t, a, "8 questions", "All lessons")
	for _, text := range []string{"Exercises", "browser", " min"} {
		if seen := screentest.Seen(a); strings.Contains(seen, text) {
			t.Errorf("%q is shown:\n%s", text, seen)
		}
	}
}

func TestSearch_returnsToTheStart(t *testing.T) {
	for _, keys := range []string{"esc", "enter esc", "enter q"} {
		a, _ := returning(screentest.Only(&screentest.Course{}))
		a.Open = func(catalog.Link) {}
		screentest.Press(a, "/failover")
		screentest.WantSeen(t, a, "▸ Failover", "found: 1")
		screentest.Press(a, strings.Fields(keys)...)
		screentest.WantSeen(t, a, "▸  2 DEL")
	}
}

func TestPush_listWhereTheCourseLacksTheLesson(t *testing.T) {
	for _, c := range []struct {
		lib     *catalog.Content
		id      string
		list    bool
		chooses string
	}{
		{screentest.Only(&screentest.Course{}), third, false, "▸  3 A long pause"},
		{screentest.Only(&screentest.Course{}), "redis/09-failover", true, "▸ Failover"},
		{screentest.Only(&screentest.Fixtures{}), "", true, "q quit"},
	} {
		a := screentest.NewApp(c.lib, 80, 24)
		Push(a, c.id)
		if _, ok := a.Top().(*List); ok != c.list {
			t.Errorf("%q: got %T", c.id, a.Top())
		}
		screentest.WantSeen(t, a, c.chooses)
	}
}

// long is a course of twelve lessons.
type long struct{ screentest.Session }

func (*long) Path() []string { return slices.Repeat([]string{first, second}, 6) }

func TestLayout_showsTheChoiceAndTheWholeMenu(t *testing.T) {
	content := new(screentest.Session).Content()
	content.Library = &long{}
	a, _ := returning(content)
	s := a.Top().(*Screen)
	s.course[0].Act, s.course[4].Act, s.course[8].Act = "One", "Two", "Three"
	for a.Width = 40; a.Width <= 130; a.Width++ {
		for a.Height = 12; a.Height <= 42; a.Height++ {
			for _, s.chosen = range []int{0, 12} {
				lay := s.layout()
				if lay.lessons[s.chosen].H == 0 {
					t.Fatalf("%dx%d hides the chosen lesson", a.Width, a.Height)
				}
				var taken []image.Rectangle
				for _, r := range append(slices.Concat(lay.lessons, lay.acts, lay.menu), lay.header, lay.card, lay.more) {
					part := image.Rect(r.X, r.Y, r.X+r.W, r.Y+r.H)
					if slices.ContainsFunc(taken, part.Overlaps) || !part.In(image.Rect(0, 0, a.Width, a.Height-1)) {
						t.Fatalf("%dx%d: %v overlaps or lies outside:\n%s", a.Width, a.Height, r, screentest.Seen(a))
					}
					taken = append(taken, part)
				}
			}
		}
	}
}

func TestPreview_shortensAHighFigure(t *testing.T) {
	a, _ := returning(screentest.Only(&screentest.Course{}))
	screentest.Resize(a, 80, 14)
	screentest.Press(a, "k") // twelve clients
	screentest.WantSeen(t, a, "│ … ", "│ redis ")
}
