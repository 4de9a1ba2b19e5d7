package app_test

import (
	"fmt"
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/extras/extended"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/lessons"
	"github.com/lockstep-sim/lockstep/tui"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestStart_showsAllApproaches(t *testing.T) {
	a := newcomer(t)
	for _, size := range [][2]int{{80, 24}, {120, 40}} {
		screentest.Resize(a, size[0], size[1])
		for range 2 {
			for _, approach := range a.Library.Approaches() {
				screentest.WantSeen(t, a, approach.Name.In(a.Lang))
			}
			a.SwitchLang()
		}
	}
}

func TestStart_previewsSpoilNoDuel(t *testing.T) {
	a := newcomer(t)
	screentest.Press(a, "j", "j")
	if seen := screentest.Seen(a); !strings.Contains(seen, "█") || strings.ContainsAny(seen, "░╱") {
		t.Errorf("want a run in which nobody outlives a lease:\n%s", seen)
	}
	screentest.Press(a, "A")
	if seen := screentest.Seen(a); strings.Contains(seen, catalog.LabelIn(a.Entry(delLesson), "compare-and-delete")) {
		t.Errorf("the list names the fix:\n%s", seen)
	}
}

func TestApproaches_enterLeadsToEachLock(t *testing.T) {
	sweep.Only(t)
	a := newcomer(t)
	screentest.Press(a, "p")
	for _, approach := range a.Library.Approaches() {
		screentest.Press(a, "enter", "enter")
		for _, id := range approach.Lessons {
			if got := viewOf(a).Lesson.ID; got != id {
				t.Fatalf("the path leads to %s, want %s", got, id)
			}
			takeWrongPatches(t, a, func(*runscreen.View) {})
		}
		screentest.WantSeen(t, a, approach.File)
		read := ""
		for page := a.Top(); a.Top() == page && len(read) < 1<<20; screentest.Press(a, "enter") {
			read += screentest.Seen(a)
		}
		source, err := a.Library.Source(approach.File)
		if err != nil {
			t.Fatal(err)
		}
		for _, word := range regexp.MustCompile(`\w+`).FindAllString(source, -1) {
			if !strings.Contains(read, word) {
				t.Fatalf("enter never shows %q of %s", word, approach.File)
			}
		}
		screentest.Press(a, "enter")
		screentest.WantSeen(t, a, "Six locks", fmt.Sprintf("%d/%[1]d", len(approach.Lessons)))
	}
}

type withExercises struct {
	*extended.Library
	catalog.Practice
}

func (withExercises) Exercises(tui.Lang) []catalog.Exercise {
	return []catalog.Exercise{{Number: 1, Title: "A leaky lock"}}
}

func (withExercises) Started(int) bool { return false }

func TestBoard_leadsOnward(t *testing.T) {
	a := app.NewApp(t.Context(), withExercises{Library: extended.New(nil)}, tui.Options{})
	screentest.Resize(a, 80, 24)
	for _, id := range lessons.Path() {
		a.Progress.Answer(id, "any", false)
	}
	screentest.Press(a, "tab", "k", "enter")
	screentest.WantSeen(t, a, "Try an interview", "Worth another look: lessons 1, 2, 3")
	screentest.Press(a, "G", "k", "enter")
	for _, approach := range a.Library.Approaches()[1:] {
		screentest.WantSeen(t, a, approach.Idea.En)
	}
	screentest.Press(a, "esc", "k", "k", "k", "enter")
	screentest.WantSeen(t, a, "A leaky lock")
}
