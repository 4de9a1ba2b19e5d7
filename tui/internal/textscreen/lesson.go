package textscreen

import (
	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/uitext"
	"github.com/lockstep-sim/lockstep/tui/internal/cells"
	"github.com/lockstep-sim/lockstep/tui/internal/markdown"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/txt"
)

// LessonScreen is a base screen with a lesson to read.
type LessonScreen interface {
	// LessonText returns the title and the Markdown text in the current language.
	// ok is false while no run is open.
	LessonText() (heading, text string, ok bool)
}

// LessonKeyName names the key of [LessonKey], for texts that mention it.
const LessonKeyName = "t"

// LessonKey returns the key that opens and closes the text of the base screen's lesson.
func LessonKey(app *screen.App) screen.Key {
	l := &lesson{app: app}
	return screen.Key{
		Names: []string{LessonKeyName}, Help: i18n.New("read the lesson", "查看详解"),
		Do: func() { toggle(app, "lesson", l) }, Off: l.needsText,
		Hints: []screen.Hint{{Text: uitext.Read}},
	}
}

type lesson struct {
	app   *screen.App
	cache cache
}

func (l *lesson) read() (heading, text string, ok bool) {
	if s, ok := l.app.Base().(LessonScreen); ok {
		return s.LessonText()
	}
	return "", "", false
}

func (l *lesson) needsText() i18n.Text {
	_, text, ok := l.read()
	if !ok {
		return txt.NothingOpen
	}
	return screen.ReasonIf(text == "", i18n.New("this lesson has no text", "本课没有详解"))
}

func (l *lesson) heading() string {
	heading, _, _ := l.read()
	return heading
}

func (l *lesson) document() document {
	_, text, _ := l.read()
	return l.cache.get(text, l.app.TextWidth(), func(width int) []section {
		parts := markdown.Sections(text, width, l.app.Theme.Prose())
		return slicex.Map(parts, func(lines []cells.Line) section { return section{lines: lines} })
	})
}
