// Package score is the screen that ends the course: the learner's score, the lessons to see
// again, and where to go from here.
package score

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/drill"
	"github.com/lockstep-sim/lockstep/tui/internal/interview"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// Screen shows the score.
type Screen struct {
	app    *screen.App
	keys   []screen.Key
	again  []string // the lessons that had wrong answers when the screen opened
	chosen int      // an index into the entries
}

// entry is a line that enter opens.
type entry struct {
	heading    i18n.Text // of its group
	action     i18n.Text // what enter does; empty if the text says so
	text, note string
	done       bool
	open       func()
}

// Open pushes the screen.
func Open(app *screen.App) {
	s := &Screen{app: app, again: slices.DeleteFunc(slices.Clone(app.Path()), func(id string) bool { return app.Progress.Score(id).Wrong == 0 })}
	s.keys = slices.Concat(
		[]screen.Key{
			screen.OpenKey(i18n.New("open what is chosen", "打开选中的一项"), s.open),
			screen.BackKey(app.Pop, "esc", "q", "left", "h"),
		},
		screen.LineKeys(txt.HintChoose, s.move),
		screen.EndKeys(s.move),
		app.GlobalKeys(nil),
	)
	app.Push(s)
}

// AfterLesson replaces the screen of a finished lesson with the score. If the lesson was opened
// from there, the next entry is chosen.
func AfterLesson(app *screen.App) {
	app.Pop()
	if s, ok := app.Top().(*Screen); ok {
		s.move(1)
		return
	}
	app.PopAll()
	Open(app)
}

// Keys implements [screen.Screen]. The hint for enter says what the chosen entry starts.
func (s *Screen) Keys() []screen.Key {
	s.keys[0].Hints[0].Text = cmp.Or(s.entries()[s.chosen].action, txt.HintOpen)
	return s.keys
}

func (s *Screen) open() { s.entries()[s.chosen].open() }

func (s *Screen) move(by int) { s.chosen = max(0, min(s.chosen+by, len(s.entries())-1)) }

func (s *Screen) entries() (all []entry) {
	app, lang := s.app, s.app.Lang
	for _, id := range s.again {
		e := entry{heading: i18n.New("See again", "值得再看"), text: app.Contents.Find(id).Title, open: func() { app.OpenLesson(id) }}
		e.action = i18n.New("start this lesson again", "重学这一课")
		wrong := app.Progress.Score(id).Wrong
		if e.done = wrong == 0; !e.done {
			e.note = i18n.New("%d wrong", "错 %d 题").Format(lang, wrong)
		}
		all = append(all, e)
	}
	next := i18n.New("Next", "接下来")
	if c, ok := app.Library.(catalog.Course); ok && len(c.Cards(lang)) > 0 {
		all = append(all, entry{heading: next, text: i18n.New("Try an interview", "来一场面试").In(lang), open: func() { interview.Open(app) }})
	}
	all = append(all, entry{heading: next, text: i18n.New("Back to the start screen", "回到首页").In(lang), open: app.PopAll})
	lib, ok := app.Library.(catalog.Suggester)
	if !ok {
		return all
	}
	for _, id := range lib.AskedNext() {
		if title := app.Contents.Find(id).Title; title != "" {
			all = append(all, entry{
				heading: drill.AlsoAsked, action: i18n.New("start this lesson", "开始这一课"), text: title,
				done: app.Progress.Lesson(id).Done, open: func() { app.OpenLesson(id) },
			})
		}
	}
	return all
}

// Mouse implements [screen.Screen]. A click opens an entry.
func (s *Screen) Mouse(_, y, wheel int) {
	rows := s.rows()
	switch y -= top; {
	case wheel != 0:
		s.move(wheel)
	case y >= 0 && y < len(rows) && rows[y].entry != nil:
		s.chosen = rows[y].index
		s.open()
	}
}
