package board

import (
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/card"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/page"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// The name and the description of the list of paths.
var (
	PathsTitle = i18n.New("Six locks", "六种锁")
	PathsAbout = i18n.New("Each kind of lock has a short path of lessons, which ends at the whole lock in one file.",
		"每种锁都有一条学习路线，只有几课，最后给出单文件的完整实现。")
)

// ReadLock names the end of a path.
var ReadLock = i18n.New("The whole lock, in one file", "完整实现（单文件）")

// OpenPaths pushes the list of all approaches, at the first unfinished one. The library must have some.
func OpenPaths(app *screen.App) {
	m := newMenu(app, titled(app, PathsTitle, PathsAbout), func() []entry { return pathEntries(app) })
	m.move(slices.IndexFunc(m.entries(), func(e entry) bool { return !e.done }))
	app.Push(m)
}

func titled(app *screen.App, title, text i18n.Text) func(width int) []cells.Line {
	return func(width int) []cells.Line {
		head := []cells.Line{{{Text: title.In(app.Lang), Look: looks.Title}}}
		return slices.Concat(head, app.Theme.Markdown(text.In(app.Lang), width), []cells.Line{nil})
	}
}

func pathEntries(app *screen.App) (all []entry) {
	approaches := app.Library.Approaches()
	width := 0
	for _, a := range approaches {
		width = max(width, cells.Width(a.Name.In(app.Lang)))
	}
	for _, a := range approaches {
		done := slicex.Count(a.Lessons, func(id string) bool { return app.Progress.Lesson(id).Done })
		all = append(all, entry{
			text: card.Pad(a.Name.In(app.Lang), width+2) + a.Idea.In(app.Lang),
			note: fmt.Sprintf("%d/%d", done, len(a.Lessons)), done: done == len(a.Lessons),
			open: func() { openPath(app, a) },
		})
	}
	return all
}

// Path is the screen of one approach. A lesson that is opened from it leads on to its next entry.
type Path struct {
	*menu
	approach catalog.Approach
}

func openPath(app *screen.App, a catalog.Approach) {
	p := &Path{approach: a}
	p.menu = newMenu(app, titled(app, a.Name, i18n.Sprintf("The lock is %s.", "实现思路：%s。", a.Idea)), p.steps)
	p.chosen = slices.IndexFunc(p.steps(), func(e entry) bool { return !e.done })
	app.Push(p)
}

func (p *Path) steps() (all []entry) {
	app := p.app
	for _, id := range p.approach.Lessons {
		e := lessonEntry(app, id)
		link, action := app.Resume(app.Chapters.Find(id))
		e.action, e.open = i18n.Same(action), func() { app.Open(link) }
		all = append(all, e)
	}
	return append(all,
		entry{text: ReadLock.In(app.Lang), open: p.readLock},
		entry{text: i18n.New("On to the other locks", "继续学其他锁").In(app.Lang), open: func() { popToNext(app) }})
}

func (p *Path) readLock() {
	if err := page.OpenFile(p.app, p.approach.File); err != nil {
		p.app.Notice = err.Error()
		return
	}
	p.move(1)
}

// After returns the lesson that follows one of the path, or false if the lock's file does.
func (p *Path) After(id string) (next catalog.Lesson, ok bool) {
	ids := p.approach.Lessons
	if i := slices.Index(ids, id) + 1; i < len(ids) {
		return p.app.Chapters.Find(ids[i]), true
	}
	return catalog.Lesson{}, false
}

// GoOn opens the entry after a lesson. The path must be the top screen.
func (p *Path) GoOn(id string) {
	p.chosen = slices.Index(p.approach.Lessons, id) + 1
	p.open()
}
