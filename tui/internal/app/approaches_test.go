package app_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
	"github.com/lockstep-sim/lockstep/tui/internal/home"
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

func TestStart_opensEachLocksFileAndLessons(t *testing.T) {
	a := newcomer(t)
	for _, approach := range sweep.First(a.Library.Approaches()) {
		screentest.Press(a, "F")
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
		screentest.Press(a, "A")
		screentest.WantSeen(t, a, "▸ "+a.Chapters.Find(approach.Lessons[0]).Title)
		screentest.Press(a, "esc")
		for range approach.Lessons {
			screentest.Press(a, "j")
		}
		if approach.ID == "redis" {
			screentest.Press(a, "j") // past the board
		}
	}
}

func TestStart_cutsNoTitle(t *testing.T) {
	a := newcomer(t)
	for range 2 {
		for _, id := range syllabus.Path() {
			screentest.WantSeen(t, a, a.Chapters.Find(id).Title)
		}
		a.SwitchLang()
	}
}

func TestStart_releasedNumbers(t *testing.T) {
	for keys, want := range map[string]string{"7": "redis/09-failover", "8": "redis/13-redlock-clock-jump", "1 2": "choose/01-holder-crash"} {
		a := newcomer(t)
		screentest.Press(a, strings.Fields(keys+" enter")...)
		if got := viewOf(a).Lesson.ID; got != want {
			t.Errorf("%s opens %s, want %s", keys, got, want)
		}
	}
}

// This learner has finished the twelve lessons of df87767d.
func TestStart_showsWhatIsNew(t *testing.T) {
	a := returning(t, "df87767d/progress.json")
	const etcd = "etcd/05-revision-as-token"
	for _, variant := range route.MainVariants(a.Chapters.Find(etcd)) { // as on that release's path for etcd
		a.Progress.Finish(a.Chapters.Find(etcd), variant)
	}
	home.Push(a, "")
	screentest.WantSeen(t, a, "7 of 7", "3 of 8", "▸           The waiter ahead")
	lines := strings.Split(screentest.Seen(a), "\n")
	marked := slices.DeleteFunc(lines, func(line string) bool { return !strings.Contains(line, " new ") })
	if len(marked) != 2 || !strings.Contains(marked[0], "A mutex") || !strings.Contains(marked[1], "✓ etcd") {
		t.Errorf("the new lessons are %q", marked)
	}
}
