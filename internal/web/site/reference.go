package site

import (
	"fmt"
	"html"
	"html/template"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/course/matrix"
	"github.com/lockstep-sim/lockstep/lessons"
)

// Terms returns the glossary.
func (d document) Terms() ([]lessons.Term, error) { return lessons.Glossary(d.Lang) }

// Subjects returns the interview questions, grouped by subject.
func (d document) Subjects() (groups [][]lessons.Card, err error) {
	cards, err := lessons.Cards(d.Lang)
	for i, c := range cards {
		if i == 0 || c.Subject != cards[i-1].Subject {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], c)
	}
	return groups, err
}

// fromCards reports whether a page of the guide repeats the interview questions. Its ID is
// then an anchor in their document.
func fromCards(id string) bool {
	return strings.HasPrefix(id, lessons.GuideInterview+"-") || strings.HasPrefix(id, "q-")
}

// Questions returns the pages of the guide.
func (d document) Questions() ([]lessons.Question, error) {
	guide, err := lessons.Guide(d.Lang)
	return slices.DeleteFunc(guide, func(q lessons.Question) bool { return fromCards(q.ID) }), err
}

// Target returns the address to which an answer of the guide leads.
func (d document) Target(a lessons.Answer) string {
	switch {
	case a.Changes != nil:
		return changedPath(a) + d.fragment()
	case a.Lesson != "":
		return d.Run(a.Lesson, a.Variant, a.At)
	case a.Next == matrix.GuideID:
		return d.Href("matrix")
	case fromCards(a.Next):
		return documentPath("interview", d.Lang) + "#" + a.Next
	}
	return "#" + a.Next
}

// Matrix returns the page of the matrix with what Markdown cannot say: colours and tooltips,
// and links from the overview to each lock's table.
func (d document) Matrix() template.HTML {
	href := func(r matrix.Run) string { return r.Name + ".html" + d.fragment() }
	var edits []string
	for _, l := range matrix.Locks() {
		edits = append(edits,
			"<td>"+l.Kind+"</td>", fmt.Sprintf(`<th scope="row"><a href="#%s">%[1]s</a></th>`, l.Kind),
			"<h2>"+l.Kind+"</h2>", fmt.Sprintf(`<h2 id="%s">%[1]s</h2>`, l.Kind))
		for _, c := range l.Cells {
			for _, r := range c.Runs {
				link, title := `<a href="`+href(r)+`"`, ` title="`+html.EscapeString(r.Sentence.In(d.Lang))+`"`
				edits = append(edits, link+"><strong>", link+title+` class="breaks"><strong>`, link, link+title+` class="holds"`)
			}
		}
	}
	text := strings.NewReplacer(edits...).Replace(string(d.Prose(matrix.Page(d.Lang, href))))
	hint := fmt.Sprintf(`<p class="hint">%s<span>%s</span></p>`, words["cells"].In(d.Lang), words["swipe"].In(d.Lang))
	return template.HTML(strings.Replace(text, "<table", hint+"<table", 1))
}
