package launcher

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/charmbracelet/x/ansi"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// hall is a base screen with the key of the browser.
type hall struct{ app *screen.App }

func (h hall) Keys() []screen.Key {
	return BrowserKeys(h.app, func() string { return "redis/02" })
}
func (hall) Draw(area cells.Area) { area.Put(0, 0, "the hall", looks.Plain) }
func (hall) Mouse(_, _, _ int)    {}

func start(lib *catalog.Content, width, height int) *screen.App {
	a := screentest.NewApp(lib, width, height)
	a.Push(hall{a})
	return a
}

func TestBrowser_showsTheAddress(t *testing.T) {
	for want, lib := range map[string]*screentest.Session{
		"Your browser is opening": {}, "No browser was found": {NoBrowser: true}, "The port is taken": {Warning: "The port is taken"},
	} {
		a, clipboard := start(lib.Content(), 80, 24), new(strings.Builder)
		a.Terminal = clipboard
		_, cmd := a.Update(screentest.KeyMsg("o"))
		screentest.WantSeen(t, a, "Preparing the page")
		screentest.Finish(a, cmd)
		screentest.WantSeen(t, a, want, "http://127.0.0.1:4567/redis/02", "ssh -N -L 4567:127.0.0.1:4567 HOST")
		screentest.Press(a, "y", "enter")
		screentest.WantSeen(t, a, "the hall")
		if clipboard.String() != ansi.SetSystemClipboard("http://127.0.0.1:4567/redis/02") {
			t.Errorf("copied %q", clipboard)
		}
	}
}

func TestBrowser_failure(t *testing.T) {
	a := start((&screentest.Session{Err: errors.New("cannot use port 0")}).Content(), 80, 24)
	screentest.Press(a, "o", "y")
	screentest.WantSeen(t, a, "cannot use port 0")
}

func TestExercises_namesTheFolderBeforeWriting(t *testing.T) {
	for _, size := range [][2]int{{80, 24}, {40, 12}} {
		lib := &screentest.Session{Warning: "install Go"}
		a := start(lib.Content(), size[0], size[1])
		OpenExercises(a, tracetest.MisDeleteID)
		screentest.WantSeen(t, a, "▸  2 Broken lock 2", "Job 2 loses its lock.")
		screentest.Press(a, "enter")
		screentest.WantSeen(t, a, "/home/me/practice-02", "enter write the folder")
		if lib.Written != nil {
			t.Fatal("the exercise is written before the user has seen where")
		}
		_, cmd := a.Update(screentest.KeyMsg("enter"))
		screentest.Press(a, "enter") // while it is being written
		screentest.Finish(a, cmd)
		screentest.WantSeen(t, a, "is written", "cd /home/me/practice-02", "lockstep practice check", "install Go")
		screentest.Press(a, "enter", "enter")
		screentest.WantSeen(t, a, "You have started", "cd /home/me/practice-02")
		screentest.Press(a, "enter", "q")
		screentest.WantSeen(t, a, "the hall")
		if !slices.Equal(lib.Written, []int{2}) {
			t.Errorf("written: %v", lib.Written)
		}
	}
}

func TestExercises_failureCanBeRetried(t *testing.T) {
	lib := &screentest.Session{Err: errors.New("practice-01 is not empty")}
	a := start(lib.Content(), 80, 24)
	OpenExercises(a, "")
	screentest.Press(a, "enter", "enter")
	screentest.WantSeen(t, a, "practice-01 is not empty")
	lib.Err = nil
	screentest.Press(a, "enter", "q")
	screentest.WantSeen(t, a, "started · Redis")
}

func TestExercises_mouseAndLanguage(t *testing.T) {
	a := start(new(screentest.Session).Content(), 80, 24)
	OpenExercises(a, "")
	screentest.Click(t, a, "Broken lock 2")
	screentest.Click(t, a, "Broken lock 2")
	screentest.Press(a, "L")
	screentest.WantSeen(t, a, "练习 2：第 2 把坏锁", "任务 2 丢了锁。")
}

func TestHasExercise(t *testing.T) {
	with, without := start(new(screentest.Session).Content(), 80, 24), start(screentest.Only(&screentest.Course{}), 80, 24)
	if !HasExercise(with, tracetest.MisDeleteID) || HasExercise(with, "why/02-granularity") || HasExercise(without, tracetest.MisDeleteID) {
		t.Error("want an exercise only for its lesson, and only from a library that has it")
	}
}

func TestOwn_startsInTheChosenLanguage(t *testing.T) {
	lib := &screentest.Session{Err: errors.New("this machine lacks Maven")}
	a := start(lib.Content(), 80, 24)
	OpenOwn(a)
	screentest.Press(a, "2")
	screentest.WantSeen(t, a, "lacks Maven", "1  Go", "2  Java", "3  Python")
	lib.Err = nil
	screentest.Press(a, "enter", "3")
	screentest.WantSeen(t, a, "cd /home/me/practice-own")
	if !slices.Equal(lib.Own, []string{"python"}) {
		t.Errorf("started in %q", lib.Own)
	}
}
