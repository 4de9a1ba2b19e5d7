package app

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/charmbracelet/x/ansi"
	"pgregory.net/rapid"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/home"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// SomeKeys returns the keys for random walks: every bound key but ctrl+c, some digits,
// and text for the prompts.
func SomeKeys(t *testing.T) []string {
	keys := []string{"1", "2", "3", "4", ".", "7", "0", "d", "é", "锁", "backspace", "ctrl+u", "ctrl+w"}
	eachScreen(t, func(_ string, a *Model) {
		for _, k := range a.Top().Keys() {
			keys = append(keys, k.Names...)
		}
	})
	slices.Sort(keys)
	return slices.DeleteFunc(slices.Compact(keys), func(k string) bool { return k == "ctrl+c" })
}

func drawOptions(t *rapid.T) Options {
	return Options{
		Lang:    rapid.SampledFrom([]i18n.Lang{i18n.English, i18n.Chinese}).Draw(t, "lang"),
		ASCII:   rapid.Bool().Draw(t, "ascii"),
		NoColor: rapid.Bool().Draw(t, "nocolor"),
		Lesson:  rapid.SampledFrom([]string{"", tracetest.MisDeleteID, "redis/15-long-pause", "why/02-granularity", "redis/09-failover"}).Draw(t, "lesson"),
	}
}

// anySize generates a width or height; half of them are tiny.
func anySize(most int) *rapid.Generator[int] {
	return rapid.OneOf(rapid.IntRange(0, 5), rapid.IntRange(0, most))
}

func TestView_anySize(t *testing.T) {
	keys := SomeKeys(t)
	rapid.Check(t, func(r *rapid.T) {
		width, height := rapid.IntRange(40, 200).Draw(r, "width"), rapid.IntRange(12, 60).Draw(r, "height")
		a := start(t, width, height, drawOptions(r))
		checkSize(r, a)
		for range rapid.IntRange(0, 25).Draw(r, "n") {
			switch rapid.IntRange(0, 9).Draw(r, "what") {
			case 0:
				buttons := rapid.SampledFrom([]tea.MouseButton{tea.MouseLeft, tea.MouseWheelUp, tea.MouseWheelDown})
				x, y := rapid.IntRange(0, width).Draw(r, "x"), rapid.IntRange(0, height).Draw(r, "y")
				screentest.MouseAt(a, x, y, buttons.Draw(r, "button"))
			case 1:
				screentest.Resize(a, anySize(200).Draw(r, "width"), anySize(60).Draw(r, "height"))
			default:
				screentest.Press(a, rapid.SampledFrom(keys).Draw(r, "key"))
			}
			checkSize(r, a)
		}
	})
}

// checkSize fails unless the view has the terminal's height and fits its width.
func checkSize(t *rapid.T, a *Model) {
	view := a.View().Content
	if a.Width == 0 || a.Height == 0 {
		return
	}
	lines := strings.Split(view, "\n")
	if len(lines) != a.Height {
		t.Fatalf("%d lines on %d rows:\n%s", len(lines), a.Height, ansi.Strip(view))
	}
	for i, l := range lines {
		if w := ansi.StringWidth(l); w > a.Width {
			t.Fatalf("line %d takes %d of %d cells:\n%s", i, w, a.Width, ansi.Strip(view))
		}
	}
}

var sgr = regexp.MustCompile("\x1b\\[([0-9;]*)m")

func TestView_noColour(t *testing.T) {
	for _, s := range screens {
		a := start(t, 100, 30, Options{NoColor: true, Lesson: s.lesson})
		screentest.Press(a, s.keys...)
		for _, m := range sgr.FindAllStringSubmatch(a.View().Content, -1) {
			for code := range strings.SplitSeq(m[1], ";") {
				if !slices.Contains([]string{"", "0", "1", "4", "7"}, code) {
					t.Errorf("%s: sequence %q is none of bold, underline and reverse", s.name, m[0])
				}
			}
		}
	}
}

func TestView_sixteenColours(t *testing.T) {
	for _, s := range screens {
		a := start(t, 100, 30, Options{Lesson: s.lesson})
		a.Theme = looks.NewTheme(false, looks.Colors16, looks.BackgroundUnknown)
		screentest.Press(a, s.keys...)
		view := a.View().Content
		if !strings.Contains(view, "\x1b[") {
			t.Errorf("%s: no colours at all", s.name)
		}
		if strings.Contains(view, "38;5") || strings.Contains(view, "38;2") {
			t.Errorf("%s: a colour outside of the sixteen", s.name)
		}
	}
}

func TestView_ascii(t *testing.T) {
	for _, s := range screens {
		a := start(t, 100, 30, Options{ASCII: true, Lesson: s.lesson})
		screentest.Press(a, s.keys...)
		for i, r := range screentest.Seen(a) {
			if r >= 0x80 {
				t.Errorf("%s: %q at byte %d", s.name, r, i)
			}
		}
	}
}

func TestView_verdictsWithoutColour(t *testing.T) {
	broken := start(t, 100, 30, Options{Lesson: tracetest.MisDeleteID})
	screentest.Press(broken, "G", "z")
	fixed := start(t, 100, 30, Options{Lesson: tracetest.MisDeleteID, Variant: "compare-and-delete"})
	screentest.Press(fixed, "G", "z")
	screentest.WantSeen(t, broken, "✗ Rule broken: mutual exclusion", "✗ del-unlock")
	screentest.WantSeen(t, fixed, "✓ mutual exclusion", "✓ compare-and-delete")
}

func TestView_tooSmall(t *testing.T) {
	for _, size := range [][2]int{{39, 12}, {40, 11}, {10, 3}} {
		a := start(t, size[0], size[1], Options{Lesson: tracetest.MisDeleteID})
		if view := strings.ReplaceAll(screentest.Seen(a), "\n", " "); !strings.HasPrefix("lockstep needs a terminal of 40×12 or more", strings.TrimSpace(view)[:10]) {
			t.Errorf("%v: got %q", size, view)
		}
		screentest.Resize(a, 40, 12)
		screentest.WantSeen(t, a, "DEL deletes")
		screentest.Resize(a, size[0], size[1])
		screentest.Press(a, "shift+tab", "j", "z", "?", "j") // these keys need a layout
		if _, ok := screentest.Press(a, "ctrl+c").(tea.QuitMsg); !ok {
			t.Errorf("%v: ctrl+c does not quit", size)
		}
	}
}

func TestView_controlCharacters(t *testing.T) {
	a := start(t, 80, 24, Options{})
	a.Chapters = []catalog.Chapter{{Title: "x\x1b[2J", Lessons: []catalog.Lesson{{ID: "a", Title: "b\x1b]0;c\x07\u009bd", Summary: "e\x1b[31m"}}}}
	a.Push(home.NewList(a.App, ""))
	if view := a.View().Content; strings.ContainsAny(sgr.ReplaceAllString(view, ""), "\x1b\x07\u009b") || strings.Contains(view, "\x1b[2J") {
		t.Errorf("control characters reach the terminal: %q", view)
	}
}
