package page

import (
	"regexp"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// lessonPattern matches a full or short lesson ID, such as redis/04.
var lessonPattern = regexp.MustCompile(`\b[a-z]+/` + lineBreak + `\d\d(?:-` + lineBreak + `[a-z0-9]+)*`)

var lineBreaks = regexp.MustCompile(lineBreak)

// unfolded returns the text of a span without line breaks.
func (d *document) unfolded(s span) string {
	return lineBreaks.ReplaceAllString(d.text[s.from:s.to], "")
}

// lessonsIn returns the page's links: the spans that name a known lesson.
func (p *page) lessonsIn(d *document) []span {
	return slices.DeleteFunc(d.find(lessonPattern), func(s span) bool { return p.app.Contents.Resolve(d.unfolded(s)) == "" })
}

// chosenLesson returns the ID of the lesson whose link is chosen, or "".
func (p *page) chosenLesson(d document) string {
	for _, s := range p.lessonsIn(&d) {
		if s.from == p.at {
			return p.app.Contents.Resolve(d.unfolded(s))
		}
	}
	return ""
}

// moveToLesson chooses the next or previous link.
func (p *page) moveToLesson(direction int) {
	d := p.document()
	if at := startsOf(p.lessonsIn(&d)).Next(p.at, direction); at >= 0 {
		p.goTo(&d, at)
	}
}

func (p *page) needsLinks() i18n.Text {
	d := p.document()
	return screen.ReasonIf(len(p.lessonsIn(&d)) == 0, i18n.New("no lesson is named here", "此处没有提到别的课"))
}
