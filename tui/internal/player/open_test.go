package player

import (
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
)

func TestNew_links(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		for _, c := range []struct {
			link    catalog.Link
			variant string
			step    int
			seen    string
		}{
			{catalog.Link{At: "403ms"}, wrong, 22, "!No step"},
			{catalog.Link{At: "403ms", Before: true, Variant: right}, right, 21, "402 ms"},
			{catalog.Link{At: "403.5ms"}, wrong, 22, "the last one before it"},
			{catalog.Link{At: "gone"}, wrong, 0, "neither a time"},
			{catalog.Link{Step: 99}, wrong, 40, "next: " + right},
			{catalog.Link{At: "403ms", Change: catalog.Change{If: []string{"long"}}}, "long", 22, "✎ long"},
			{catalog.Link{Variant: "long", Step: 3}, "long", 3, "✎ long"},
		} {
			s.Notice = ""
			s.open(c.link)
			s.wantAt(c.variant, c.step)
			s.press("", c.seen)
		}
	})
}

func TestProgress_resumeDoneNext(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("1 2 l")
		if got := s.Progress.Lesson(tracetest.MisDeleteID).Resume; got != (progress.Resume{Variant: wrong, Step: 12, Time: "300 ms"}) {
			s.t.Errorf("resumes at %+v", got)
		}
		s.press("G G", "next: "+right, "!Delete only")
		s.press("enter", "Once more")
		s.press("G G", "Lesson done", "Delete only", "next: Failover")
		if got := s.Progress.Lesson(tracetest.MisDeleteID); !got.Done || got.Resume != (progress.Resume{}) {
			s.t.Errorf("after both variants: %+v", got)
		}
		s.press("enter")
		if playerOf(s.App).variants.LessonID() == tracetest.MisDeleteID {
			s.t.Error("enter does not open the next lesson")
		}
	})
}

func TestCopyCommand_withChanges(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		const want = "play del-unlock 403ms [long]"
		var copied strings.Builder
		s.Terminal = &copied
		s.press("i 2 2 G w enter y", want)
		if copied.String() != ansi.SetSystemClipboard(want) {
			s.t.Errorf("copied %q", &copied)
		}
	})
}

func TestWrapCommand_outsideQuotes(t *testing.T) {
	got := wrapCommand("play 'a --b.scn' --at 1s --set a=b", 23)
	if want := []string{`play 'a --b.scn' \`, "  --at 1s --set a=b"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestWatch_fileSaved(t *testing.T) {
	lab := &fakeLab{saves: make(chan error, 1)}
	inSession(t, lab, func(s *session) {
		s.press("1 2 l")
		old := playerOf(s.App).cursor.Run()
		lab.saves <- errors.New("mine.scn:3:1: unknown store")
		s.wait(time.Second)
		s.press("", "mine.scn:3:1", "300 ms")
		if playerOf(s.App).cursor.Run() != old {
			s.t.Error("the old run is gone")
		}
		s.press("l h", "old run: mine.scn:3:1")
		s.press("q")
		s.open(catalog.Link{Step: 12})
		s.press("", "old run: mine.scn:3:1")
		lab.saves <- nil
		s.wait(time.Second)
		s.press("", "this is the new run", "!mine.scn:3:1")
		if playerOf(s.App).cursor.Run() == old {
			s.t.Error("the old run stays")
		}
		s.wantAt(wrong, 12)
		lab.saves <- errors.New("mine.scn:4:1: unknown verb")
		s.wait(time.Second)
		s.press("", "mine.scn:4:1", "!this is the new run")
	})
}

func TestWatch_listFollowsTheFile(t *testing.T) {
	lab := &fakeLab{saves: make(chan error, 1)}
	inSession(t, lab, func(s *session) {
		lab.title = "Saved anew"
		lab.saves <- nil
		s.wait(time.Second)
		s.press("q", "Saved anew")
	})
}

func TestWatch_variantGone(t *testing.T) {
	lab := &fakeLab{saves: make(chan error, 1)}
	inSession(t, lab, func(s *session) {
		s.press("v")
		lab.variants = 1
		lab.saves <- nil
		s.wait(time.Second)
		s.press("", "no longer has compare-and-delete")
	})
}

func TestWatch_changeNoLongerFits(t *testing.T) {
	lab := &fakeLab{saves: make(chan error, 1)}
	inSession(t, lab, func(s *session) {
		s.press("i 2 2 G w enter", "✎ long")
		lab.misfit = errors.New("unknown client")
		lab.saves <- nil
		s.wait(time.Second)
		s.press("", "does not fit", "unknown client", "!✎ long")
		s.wantAt(wrong, 22)
	})
}

func TestWatch_savedVariantDoesNotRun(t *testing.T) {
	lab := &fakeLab{saves: make(chan error, 1)}
	inSession(t, lab, func(s *session) {
		for _, c := range [][2]string{{wrong, "old run: too many steps"}, {"", "!old run"}} {
			lab.broken = c[0]
			lab.saves <- nil
			s.wait(time.Second)
			s.press("l", c[1])
		}
	})
}
