package textscreen

import (
	"regexp"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/tui/internal/match"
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
	return slicex.Filter(d.ids, func(s span) bool { return p.app.Chapters.Resolve(d.unfolded(s)) != "" })
}

// chosenLesson returns the ID of the lesson whose link is chosen, or "".
func (p *page) chosenLesson(d document) string {
	chosen := slicex.Find(p.lessonsIn(&d), func(s span) bool { return s.from == p.at })
	return p.app.Chapters.Resolve(d.unfolded(chosen))
}

// links returns the offsets at which the page's links begin.
func (p *page) links() match.Hits { return startsOf(p.lessonsIn(new(p.document()))) }

func (p *page) needsLinks() i18n.Text {
	return screen.ReasonIf(len(p.links()) == 0, i18n.New("no lesson is named here", "此处没有提到别的课"))
}
