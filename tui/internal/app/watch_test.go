package app_test

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/lessonid"
	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// watching opens the six timelines from the start screen.
func watching(t *testing.T, opts app.Options, width, height int) *screen.App {
	a := app.NewApp(t.Context(), extras.Content(nil), opts)
	screentest.Resize(a, width, height)
	screentest.Finish(a, a.Init())
	screentest.Press(a, "t")
	return a
}

func isHome(a *screen.App) bool { return a.IsFirst(a.Top()) }

func TestWatch_enterAlone(t *testing.T) {
	for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
		for _, size := range [][2]int{{80, 24}, {100, 30}, {120, 36}, {160, 45}} {
			t.Run(fmt.Sprint(lang, size), func(t *testing.T) {
				t.Parallel()
				checkEnterAlone(t, watching(t, app.Options{Lang: lang}, size[0], size[1]))
			})
		}
	}
}

// watcherRow matches the row of one of the herd's waiters, if the arrow of a watch leaves it.
var watcherRow = regexp.MustCompile(`(?m)^ +W\d .*[╯┤]`)

func checkEnterAlone(t *testing.T, a *screen.App) {
	const mostPresses, waiters = 40, 9
	presses, endings, queues := 0, 0, 0
	for ; !isHome(a) && presses <= mostPresses; presses++ {
		v, seen := viewOf(a), screentest.Seen(a)
		switch {
		case v.Question != nil:
			t.Errorf("it asks a question:\n%s", seen)
		case v.End != nil:
			endings++
			screentest.WantSeen(t, a, "lockstep "+lessonid.Short(v.Lesson.ID), v.MainVariants[0].Label, v.MainVariants[1].Label)
		case !v.ShowsFigure() || !strings.Contains(seen, "┏"):
			t.Errorf("no client has had the lock in the picture:\n%s", seen)
		}
		if n := len(watcherRow.FindAllString(seen, -1)); n == waiters {
			queues++
		} else if n > 0 {
			t.Errorf("only %d waiters have a watch:\n%s", n, seen)
		}
		screentest.Press(a, "enter")
	}
	if presses > mostPresses || endings != 6 || queues != 5 {
		t.Errorf("%d presses lead through %d endings, and %d pictures of watches", presses, endings, queues)
	}
}

func TestWatch_stopsAtItsMarks(t *testing.T) {
	a := watching(t, app.Options{}, 120, 36)
	for _, timeline := range a.Library.Timelines() {
		for _, mark := range append(timeline.Bug.Marks, timeline.Fix.Marks...) {
			v := viewOf(a)
			if marks := v.Shown.Run.Timeline.MarksOn(v.Step); len(marks) == 0 || marks[0].Name != mark {
				t.Fatalf("%s stops at %v, want %s", timeline.Lesson, marks, mark)
			}
			screentest.Press(a, "enter")
		}
		screentest.Press(a, "enter")
	}
}

func TestWatch_noEmptyPicture(t *testing.T) {
	a := watching(t, app.Options{}, 80, 24)
	for _, timeline := range a.Library.Timelines() {
		for _, marks := range [][]string{timeline.Bug.Marks, timeline.Fix.Marks} {
			for step := -1; step != viewOf(a).Step; screentest.Press(a, "left") {
				step = viewOf(a).Step
				if seen := screentest.Seen(a); !strings.ContainsAny(strings.Split(seen, "\n ╭─")[0], "●○┏╭") {
					t.Errorf("step %d of %s has an empty picture:\n%s", step, timeline.Lesson, seen)
				}
			}
			screentest.Press(a, slices.Repeat([]string{"enter"}, 1+len(marks))...)
		}
		screentest.Press(a, "enter")
	}
	if !isHome(a) {
		t.Errorf("enter does not lead on from the first requests:\n%s", screentest.Seen(a))
	}
}

func TestWatch_backFromTheFirstRequest(t *testing.T) {
	a := watching(t, app.Options{}, 80, 24)
	screentest.Press(a, "n", "g", "pgup")
	screentest.WantSeen(t, a, "1/6")
}

func TestWatch_keys(t *testing.T) {
	a := watching(t, app.Options{}, 100, 30)
	screentest.Press(a, "n")
	screentest.WantSeen(t, a, "2/6", "plain DEL")
	opening := viewOf(a).Step
	for want := opening + 1; want <= viewOf(a).Shown.Run.Timeline.Len(); want++ {
		screentest.Press(a, "right")
		if v := viewOf(a); v.Step != want || v.Question != nil {
			t.Fatalf("the arrow leads to step %d, want %d:\n%s", v.Step, want, screentest.Seen(a))
		}
	}
	screentest.Press(a, "g", "right", "left", "enter")
	if got := viewOf(a).Step; got != opening {
		t.Errorf("from the beginning, enter leads to step %d, want %d", got, opening)
	}
	screentest.Press(a, "d")
	if !viewOf(a).ShowsMessages() {
		t.Error("d shows no messages")
	}
	screentest.Press(a, "d", "s")
	screentest.WantSeen(t, a, "lock.go")
	screentest.Press(a, "q", "L")
	screentest.WantSeen(t, a, "直接 DEL", "2/6")
	screentest.Press(a, "pgup", "pgup")
	screentest.WantSeen(t, a, "1/6")
	screentest.Press(a, "q")
	if !isHome(a) {
		t.Errorf("q does not lead to the start screen:\n%s", screentest.Seen(a))
	}
}

func TestWatch_storesNothing(t *testing.T) {
	dir := t.TempDir()
	a := watching(t, app.Options{ProgressFile: filepath.Join(dir, "progress.json")}, 100, 30)
	screentest.Press(a, "i", "right", "v", "c", "c")
	for range 60 {
		if !isHome(a) {
			screentest.Press(a, "enter")
		}
	}
	if files, err := os.ReadDir(dir); err != nil || len(files) > 0 || !isHome(a) {
		t.Errorf("watching has left the files %v (%v):\n%s", files, err, screentest.Seen(a))
	}
	a.OpenLesson("redis/02-del-mis-delete")
	screentest.Finish(a, a.Init())
	if viewOf(a).Watching || !a.Progress.Settings().Questions {
		t.Error("the lesson is still cut down")
	}
}
