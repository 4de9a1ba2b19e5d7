// Package home is the start screen: the course, a preview of the chosen lesson, and the menu items
// to everything else. It also has the list of all lessons.
package home

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/board"
	"github.com/lockstep-sim/lockstep/tui/internal/launcher"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/textscreen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// Screen is the start screen.
type Screen struct {
	app      *screen.App
	keys     []screen.Key
	course   []courseRow
	menu     []menuItem
	chosen   int    // an index into course; the menu items follow it
	studying string // the unfinished lesson that is open above this screen
	previews previews
}

// Push opens the screens that lie below a lesson, or the first screen if id is empty. That is
// the start screen, and the list of all lessons for a lesson outside the course. A library
// without a course has only the list.
func Push(app *screen.App, id string) {
	path := app.Library.Path()
	if len(path) > 0 {
		app.Push(newScreen(app, id))
	}
	if len(path) == 0 || id != "" && !slices.Contains(path, id) {
		app.Push(NewList(app, id))
	}
}

func newScreen(app *screen.App, id string) *Screen {
	s := &Screen{app: app, previews: previews{app: app, known: map[string]*preview{}}}
	s.Translate()
	s.keys = s.declareKeys()
	s.chosen = s.rowOf(id)
	if s.chosen >= 0 {
		s.study(id)
		return s
	}
	latest := app.Progress.Latest()
	s.chosen = s.rowOf(latest)
	switch {
	case s.chosen < 0:
		s.chooseAfter("")
	case app.Progress.Lesson(latest).Finished():
		s.chooseAfter(latest)
	}
	return s
}

// Translate implements [screen.Translator].
func (s *Screen) Translate() {
	s.course, s.menu = courseRows(s.app), s.offeredMenu()
}

// Refit implements [screen.Refitter]. It chooses the next lesson when the user returns from
// finishing one, and asks for the preview.
func (s *Screen) Refit() {
	if s.studying != "" && s.app.Progress.Lesson(s.studying).Done {
		s.chooseAfter(s.studying)
	}
	s.studying = ""
	s.previews.want(s.lessonID())
}

// chooseAfter chooses the board if it is due, or else the course's next lesson.
// After the last one it chooses the finale, and then all lessons.
func (s *Screen) chooseAfter(id string) {
	next, _ := s.app.NextLesson(id)
	s.chosen = s.rowOf(next.ID)
	if board.IsDue(s.app) {
		s.chosen = s.rowOf(catalog.BoardID)
	}
	if s.chosen < 0 && !s.app.Progress.Lesson(catalog.FinaleID).Done {
		s.chosen = s.rowOf(catalog.FinaleID)
	}
	if s.chosen < 0 {
		s.chosen = s.firstItem() + slices.IndexFunc(s.menu, func(d menuItem) bool { return d.key == allKey })
	}
}

// study notes that a lesson is being opened.
func (s *Screen) study(id string) {
	if !s.app.Progress.Lesson(id).Done {
		s.studying = id
	}
}

// lessonID returns the chosen lesson, or "" if something else is chosen.
func (s *Screen) lessonID() string {
	if s.chosen < len(s.course) && s.course[s.chosen].ends == nil {
		return s.course[s.chosen].ID
	}
	return ""
}

// firstItem is the value of chosen for the first menu item.
func (s *Screen) firstItem() int { return len(s.course) }

func (s *Screen) move(by int) { s.chosen = max(0, min(s.chosen+by, s.firstItem()+len(s.menu)-1)) }

func (s *Screen) open() {
	numbered := s.app.Library.Numbered()
	if numbered == nil {
		numbered = s.app.Library.Path()
	}
	switch n := s.app.Count; {
	case n >= 1 && n <= len(numbered): // the user has typed a lesson's number
		s.openLesson(numbered[n-1])
	case s.chosen >= s.firstItem():
		s.enter(s.chosen - s.firstItem())
	case s.course[s.chosen].ends != nil:
		board.Open(s.app, s.course[s.chosen].ID)
	default:
		s.openLesson(s.lessonID())
	}
}

func (s *Screen) openLesson(id string) {
	if i := s.rowOf(id); i >= 0 {
		s.chosen = i
		s.study(id)
	}
	link, _ := s.app.Resume(s.app.Chapters.Find(id))
	s.previews.want("") // the lesson must not wait for its own preview
	s.app.Open(link)
}

// lockKey returns the key that opens the plain lock of the chosen lesson.
func (s *Screen) lockKey() screen.Key {
	file := func() string { return s.app.Library.ApproachOf(s.lessonID()).File }
	return screen.Key{
		Names: []string{"F"}, Help: catalog.ReadLock,
		Off:   screen.OffIf(func() bool { return file() == "" }, i18n.New("choose a lesson first", "请先选中一课")),
		Hints: []screen.Hint{{Rank: 25, Text: i18n.New("the whole lock", "完整实现")}},
		Do: func() {
			if err := textscreen.OpenFile(s.app, file()); err != nil {
				s.app.Notice = err.Error()
			}
		},
	}
}

// Keys implements [screen.Screen].
func (s *Screen) Keys() []screen.Key { return s.keys }

// CountHelp implements [screen.Counter].
func (s *Screen) CountHelp() i18n.Text {
	return i18n.New("A lesson's number and enter open that lesson.", "输入课程序号再按回车，直接打开这一课。")
}

func (s *Screen) declareKeys() []screen.Key {
	quit := i18n.New("quit", "退出")
	open := screen.OpenKey(i18n.New("open what is chosen", "打开选中的一项"), s.open)
	open.Hints[0].When = func() bool { return s.layout().card.H == 0 }
	return slices.Concat(
		[]screen.Key{open, s.lockKey()},
		screen.LineKeys(txt.HintChoose, s.move),
		screen.PageKeys(func() int { return len(s.course) - 1 }, s.move),
		[]screen.Key{
			{Names: []string{"tab", "]"}, Help: i18n.New("to the entries below the course", "跳到课程下方的入口"), Do: func() { s.chosen = s.firstItem() }},
			{Names: []string{"shift+tab", "["}, Help: i18n.New("to the course", "跳到课程"), Do: func() { s.chosen = 0 }},
			{
				Names: []string{"/"}, Help: i18n.New("search lessons and answers", "搜索课程、术语和面试题"),
				Do:    func() { s.app.Push(newSearch(s.app)) },
				Hints: []screen.Hint{{Rank: 30, Text: txt.HintSearch}},
			},
		},
		s.menuKeys(),
		launcher.BrowserKeys(s.app, s.lessonID),
		[]screen.Key{{Names: []string{"q"}, Help: quit, Do: s.app.Quit, Hints: []screen.Hint{{Rank: 50, Text: quit}}}},
		s.app.GlobalKeys(map[string]int{"K": 40}),
	)
}

// Mouse implements [screen.Screen]. A click opens a menu item, the card or the chosen lesson, and
// chooses any other lesson.
func (s *Screen) Mouse(x, y, wheel int) {
	if wheel != 0 {
		s.move(wheel)
		return
	}
	lay := s.layout()
	lesson := slices.IndexFunc(lay.lessons, containing(x, y))
	switch i := slices.IndexFunc(lay.menu, containing(x, y)); {
	case i >= 0:
		s.enter(i)
	case lesson == s.chosen || lay.card.Contains(x, y):
		s.open()
	case lesson >= 0:
		s.chosen = lesson
	}
}
