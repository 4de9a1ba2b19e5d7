package textscreen

import (
	"context"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline/tracetest"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// reader is a base screen with a lesson's text and the keys that open pages.
type reader struct {
	screen.Screen
	app *screen.App
}

func (reader) Draw(cells.Area) {}

func (r reader) Keys() []screen.Key { return append(r.app.GlobalKeys(nil), LessonKey(r.app)) }

func (r reader) LessonText() (heading, text string, ok bool) {
	rec, err := r.app.Library.Open(context.Background(), tracetest.MisDeleteID, "")
	return "A lesson", rec.Texts[r.app.Lang].Lesson, err == nil
}

func start(width, height int) *screen.App { return startWith(&screentest.Fixtures{}, width, height) }

func startWith(lib catalog.Library, width, height int) *screen.App {
	a := screentest.NewApp(screentest.Only(lib), width, height)
	a.Global = append(a.Global, GlossaryKey(a))
	a.Push(reader{app: a})
	return a
}

func pageOf(a *screen.App) *page { return a.Top().(*page) }

func TestSearch_keys(t *testing.T) {
	a := start(40, 12)
	screentest.Press(a, "t")
	top := a.View().Content
	screentest.Press(a, "/", "o", "w", "n", "e", "r")
	screentest.WantSeen(t, a, "1/2", "owner and delete in one script")
	screentest.Press(a, "enter", "G", "N")
	screentest.WantSeen(t, a, "1. Store a random owner.")
	screentest.Press(a, "n")
	screentest.WantSeen(t, a, "owner and delete in one script") // wraps around
	screentest.Press(a, "/", "x", "y", "enter")
	screentest.WantSeen(t, a, `nothing found for "xy"`)
	screentest.Press(a, "g", "/", "l", "u", "a", "esc")
	screentest.Press(a, "/", "esc") // restores the previous query
	if pageOf(a).scroll != 0 {
		t.Errorf("escape leaves the page at line %d:\n%s\nbefore:\n%s", pageOf(a).scroll, screentest.Seen(a), top)
	}
}

func TestFound_acrossLines(t *testing.T) {
	for _, c := range []struct{ text, query string }{
		{"the lock is\ngone", "Is gone"},
		{"锁已经不\n在了", "不在"},
		{"│ see compare-\n│ and-delete", "compare-and"},
		{"到 2\n月底", "2月"},
		{"到 2 月底", "到2 月"},
		{"到2月底", "到 2 月 "},
	} {
		d := document{text: c.text}
		if len(d.found(c.query)) != 1 {
			t.Errorf("%q is not found in %q", c.query, c.text)
		}
	}
	d := document{text: "a\ntry"}
	if len(d.found("at")) != 0 {
		t.Error("a word is made of the ends of two lines")
	}
	d = document{text: "a try"}
	if len(d.found("atry")) != 0 {
		t.Error("a word is made of two")
	}
}

func TestSearch_otherLanguage(t *testing.T) {
	for _, c := range []struct{ query, english, chinese string }{
		{"owner", "next hit", "搜索无结果"},
		{"所有者", "the search found nothing", "下一个匹配"},
	} {
		a := start(100, 24)
		screentest.Press(a, "t", "/", c.query, "enter")
		for range 2 {
			screentest.Press(a, "n")
			screentest.WantSeen(t, a, c.english)
			screentest.Press(a, "L", "n")
			screentest.WantSeen(t, a, c.chinese)
			screentest.Press(a, "L")
		}
	}
}

func TestLessonsIn_knownIDs(t *testing.T) {
	a := start(80, 24)
	d := document{text: "see redis/15-long-\npause, redis/02 and redis/99, impl/redislock or 4/15"}
	d.ids = d.find(lessonPattern)
	var got []string
	for _, s := range (&page{app: a}).lessonsIn(&d) {
		got = append(got, a.Chapters.Resolve(d.unfolded(s)))
	}
	if strings.Join(got, " ") != "redis/15-long-pause redis/02-del-mis-delete" {
		t.Errorf("got %q", got)
	}
}
