package player

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/player/runs"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/runscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

func TestWhatIf_guessThenResult(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("5 l w", "What if, at 2 ms", "pauses ◂ long ▸", "!rename")
		s.press("enter", "What comes of it?", "!The effect.")
		s.press("3", "New variant: long", "You said “no real difference”. The answer: a rule breaks", wrong+" + ", "✗ The effect.", "The threshold.")
		s.wantAt("long", 5)
		s.press("m")
		s.wantAt("long", 15)
		s.press("V")
		s.wantAt(wrong, 15)
		s.press("q")
		s.open(catalog.Link{})
		s.press("v", "✎ long")
	})
}

func TestWhatIf_noDifference(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("i 5 l w right enter", "No difference: short", "enter  try long")
		s.press("esc")
		s.wantAt(wrong, 5)
		s.wantOwn()
		s.press("w right enter enter", "New variant: long")
		s.wantOwn("long")
	})
}

func TestWhatIf_undoAndRedo(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("i backspace", "only your own variants")
		s.press("5 l w enter w right enter")
		s.wantOwn("long", "long+short")
		s.press("backspace")
		s.wantAt("long", 5)
		s.wantOwn("long")
		s.press("w enter")
		s.wantAt("long+short", 5)
		s.press("backspace backspace")
		s.wantAt(wrong, 5)
		s.wantOwn()
	})
}

func TestWhatIf_names(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("i w enter v w enter esc v w enter")
		s.wantOwn("long", "long (2)")
		s.press("w up up enter ctrl+u long enter", "this name is taken")
		s.press("er enter L", "✎ longer")
		s.press("2 v")
		s.wantOwn("改long", "longer")
	})
}

func TestWhatIf_nameAtItsLimit(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("i w enter w up up enter ctrl+u "+strings.Repeat("x", 100), "at most 80 characters")
		s.press("enter")
		s.wantOwn(strings.Repeat("x", 80))
	})
}

func TestWhatIf_errorsKeepTheRun(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("i 5 l w down enter", "no such fault")
		s.wantAt(wrong, 5)
		s.wantOwn()
		s.press("w enter w up enter", "could not be saved", "read-only")
	})
}

func TestWhatIf_slowRun(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("w down down enter l", "!esc cancels")
		s.wait(time.Second)
		s.press("l", "esc cancels")
		s.press("esc", "!esc cancels")
		s.wantAt(wrong, 2)
		s.wantOwn()
	})
}

func TestWhatIf_instantGone(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("1 2 l w up enter", "Nothing happens at 300 ms")
		s.wantAt("cut", 3)
	})
}

func TestWhatIf_keysBeforeOffers(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		_, offers := s.Update(screentest.KeyMsg("w"))
		s.press("right enter")
		s.settle(offers)
		s.wantAt("short", 0)
	})
}

func TestUndo_variantThatNoLongerRuns(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.Progress.PutOwn(tracetest.MisDeleteID, progress.Own{Name: "old", Base: wrong, If: []string{"wrong"}})
		s.press("v", "no such fault")
		s.press("backspace", "!no such fault")
		s.wantOwn()
	})
}

func TestVariantMenu_manyVariants(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("i 6 l 2 v", "!same instant")
		s.wantAt(right, 6)
		s.press("3 v", "this lesson has 2 variants")
		s.press("w enter w enter esc 1 v", "4 variants, same instant", "▸  1 ✗ "+wrong, "4 ✎ long+long")
		screentest.Click(s.t, s, "3 ✎ long")
		s.press("j", "!same instant")
		if got := playerOf(s.App).cursor.Variant(); got != "long" {
			s.t.Errorf("the click chose %s", got)
		}
	})
}

func TestCompare_counterpart(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		for _, c := range [][2]string{{"i c", right}, {"v", wrong}, {"w enter c", right}, {"esc", ""}} {
			s.press(c[0])
			if got := cmp.Or(playerOf(s.App).walker.View().Beside, &runscreen.Variant{}).Name; got != c[1] {
				s.t.Errorf("after %q the other variant is %q, want %q", c[0], got, c[1])
			}
		}
	})
}

func TestBreakIt_stopAndContinue(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("b l", "What breaks this run?", "290 of 412 tried")
		s.wantAt(wrong, 1)
		s.wait(time.Second)
		s.press("esc", "Stopped")
		s.press("esc b", "Broken", "!find another way")
		s.press("enter")
		s.wantAt("long", 14)
		s.press("esc")
		s.wantAt(wrong, 1)
	})
}

func TestBreakIt_otherVariantEndsSearch(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("b v", "!What breaks")
		if playerOf(s.App).jobs.Busy(runs.SlotDialog) {
			s.t.Error("the search goes on")
		}
	})
}

func TestWhatIf_pageKeysStayInMenu(t *testing.T) {
	inSession(t, &fakeLab{}, func(s *session) {
		s.press("i 5 l w enter w G", "▸ save as a scenario file")
		s.press("pgup", "▸ pauses")
		s.wantAt("long", 5)
	})
}
