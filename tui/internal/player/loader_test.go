package player

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestLoader_caches(t *testing.T) {
	a := start(t, 100, 30, options{Lesson: tracetest.MisDeleteID})
	screentest.Press(a, "v", "v", "V", "q", "enter")
	if got := len(a.Library.Library.(*screentest.Fixtures).Opened); got != 2 {
		t.Errorf("the library was asked %d times for two variants", got)
	}
}

// A held key repeats faster than a run loads.
func TestLoader_heldKey(t *testing.T) {
	lib := &screentest.Fixtures{}
	a := firstRunOnly(t, screentest.Only(lib))
	var runs []tea.Cmd
	for range 41 {
		_, cmd := a.Update(screentest.KeyMsg("v"))
		runs = append(runs, cmd)
	}
	for _, run := range runs {
		screentest.Finish(a, run)
	}
	if len(lib.Opened) != 2 || playerOf(a).cursor.Variant() != "compare-and-delete" {
		t.Errorf("shows %s after the runs %v", playerOf(a).cursor.Variant(), lib.Opened)
	}
}

// slowLibrary blocks on the second variant until the context ends.
type slowLibrary struct {
	screentest.Fixtures
	begun chan struct{}
}

func (l *slowLibrary) Open(ctx context.Context, id, variant string) (*catalog.Recording, error) {
	if variant != right {
		return l.Fixtures.Open(ctx, id, variant)
	}
	l.begun <- struct{}{}
	<-ctx.Done()
	return nil, ctx.Err()
}

func TestLoader_cancelsUnwantedRun(t *testing.T) {
	for _, key := range []string{"v", "esc", "q"} {
		lib := &slowLibrary{begun: make(chan struct{})}
		a := firstRunOnly(t, screentest.Only(lib))
		_, run := a.Update(screentest.KeyMsg("v"))
		ended := make(chan tea.Msg)
		go func() { ended <- run().(tea.BatchMsg)[0]() }()
		<-lib.begun
		a.Update(screentest.KeyMsg(key)) // back to the first variant, or to the list
		if msg := <-ended; msg != nil {
			t.Errorf("%s: the run that was cancelled tells %+v", key, msg)
		}
	}
}

func TestOpened_error(t *testing.T) {
	a := start(t, 80, 24, options{Lesson: "redis/09-failover"})
	screentest.WantSeen(t, a, "✗ scenarios/redis/09-failover.scn:3:1: unknown store")
	screentest.Press(a, "l", "m", "tab", "/", "z", "G", "P", "d", "s", "u", "pgup", "t", "v") // none of these may panic
	screentest.WantSeen(t, a, "this lesson has one variant only")
	screentest.Press(a, "q")
	screentest.WantSeen(t, a, "Failover loses the lock")
}

func TestOpened_lateErrorClosesOverlays(t *testing.T) {
	for _, keys := range []string{"t", "?", "/ d e l"} {
		a := firstRunOnly(t, withLab(&fakeLab{broken: right}))
		_, run := a.Update(screentest.KeyMsg("v")) // the other variant is wanted; its run is on the way
		screentest.Press(a, strings.Fields(keys)...)
		screentest.Finish(a, run)
		screentest.Press(a, "x")
		screentest.WantSeen(t, a, "too many steps")
	}
}

func TestOpened_unwantedRun(t *testing.T) {
	a := launch(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	first := a.Init()
	screentest.WantSeen(t, a, "running the lesson")
	screentest.Press(a, "v") // the other variant is wanted before the first one has come
	screentest.Finish(a, first)
	if playerOf(a).cursor.Variant() != "compare-and-delete" {
		t.Errorf("shows %s", playerOf(a).cursor.Variant())
	}
}

// firstRunOnly opens the sample lesson without loading its second variant ahead.
func firstRunOnly(t *testing.T, lib *catalog.Content) *screen.App {
	a := overList(t, lib, 80, 24)
	watching(t, a, catalog.Link{Lesson: tracetest.MisDeleteID})
	screentest.Finish(a, a.Init())
	return a
}

// gatedLab opens the second variant only after its gate has been closed.
type gatedLab struct {
	fakeLab
	gate chan struct{}
}

func (l *gatedLab) Open(ctx context.Context, id, variant string) (*catalog.Recording, error) {
	if variant == right {
		select {
		case <-l.gate:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return l.fakeLab.Open(ctx, id, variant)
}

func TestLoadAhead_slowVariant(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		lab := &gatedLab{gate: make(chan struct{})}
		s := &session{overList(t, withLab(lab), 80, 24), t, make(chan tea.Msg, 100)}
		s.open(catalog.Link{})
		s.press("i 5 l w enter", "New variant: long") // it blocks neither the keys nor a changed run
		s.press("backspace G enter enter")
		s.wantAt(wrong, 40)
		s.press("", "enter  loading…")
		close(lab.gate)
		s.settle(nil)
		s.press("", "Once more", "!loading")
		if len(lab.Opened) != 2 {
			t.Errorf("made the runs %q", lab.Opened)
		}
	})
}

func TestCancelRun_alsoTheComparison(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := &session{overList(t, withLab(&gatedLab{}), 80, 24), t, make(chan tea.Msg, 100)}
		s.open(catalog.Link{})
		s.press("v c esc")
		s.wait(2 * time.Second)
		s.press("", "!running", "!loading", "!one variant")
	})
}

func TestOpened_forgetsKeysThatFoundNoRun(t *testing.T) {
	a := launch(t, 80, 24, options{Lesson: tracetest.MisDeleteID})
	first := a.Init()
	screentest.Press(a, "l")
	screentest.WantSeen(t, a, "no run is open")
	screentest.Finish(a, first)
	if a.Notice != "" {
		t.Errorf("the notice %q stays", a.Notice)
	}
}

func TestGoOn_passesAVariantThatDoesNotRun(t *testing.T) {
	inSession(t, &fakeLab{broken: right}, func(s *session) {
		s.press("G G enter", right+" does not run", "too many steps", "redis says")
		s.press("esc", "Remember", "!next: "+right)
		s.press("v", "!too many steps")
		s.press("2 v", "too many steps")
	})
}
