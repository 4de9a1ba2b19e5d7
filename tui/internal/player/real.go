package player

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/page"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

var (
	hintReal     = i18n.New("with real %s", "%s 实录")
	hintJavaReal = i18n.New("in Java, with real %s", "Java 写法、%s 实录")
)

// javaKey opens the lesson's Java, which offers the recording of the real library. In a lesson
// without Java it opens that recording at once.
func (p *Player) javaKey() screen.Key {
	snippets := func() *catalog.Java { return p.lesson.Java }
	r, ok := catalog.RealOf(p.app.Library, p.lesson.ID)
	switch {
	case !ok:
		return page.JavaKey(p.app, snippets, nil)
	case p.lesson.Java != nil:
		return page.JavaKey(p.app, snippets, &r)
	}
	return screen.Key{Names: []string{"J"}, Help: r.Offer(), Do: func() { p.app.OpenLesson(r.ID) }}
}

// javaHint returns the words for that key in the lesson's ending, given the usual ones.
func (p *Player) javaHint(usual i18n.Text) i18n.Text {
	r, ok := catalog.RealOf(p.app.Library, p.lesson.ID)
	switch {
	case !ok:
		return usual
	case p.lesson.Java != nil:
		return hintJavaReal.With(r.Library)
	}
	return hintReal.With(r.Library)
}

// imitation returns the lesson whose story the shown runs repeat on a real library, or "".
func (p *Player) imitation() string {
	if r, ok := p.app.Library.Real(p.lesson.ID); ok && r.ID == p.lesson.ID {
		return r.Lesson
	}
	return ""
}

// toImitation returns to that lesson, or opens it if the user has come from elsewhere.
func (p *Player) toImitation() {
	p.leave()
	if below, ok := p.app.Base().(*Player); !ok || below.lesson.ID != p.imitation() {
		p.app.OpenLesson(p.imitation())
	}
}
