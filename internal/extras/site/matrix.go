package site

import (
	"html"
	"html/template"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/extras/matrix"
)

// matrixPage is the data of html/matrix.html.
type matrixPage struct {
	Intro, Legend, DetailsTitle string
	Faults                      []string
	Rows                        []matrixRow
	Details                     template.HTML
}

type matrixRow struct {
	Name  string
	Cells []matrixCell
}

type matrixCell struct{ Outcome, Caveat, Href, Class string }

// Matrix returns the summary with a link at each cell that has a run, and the tables of all locks.
func (d document) Matrix() matrixPage {
	m := matrixPage{
		Intro: matrix.Intro.In(d.Lang), Legend: matrix.Legend.In(d.Lang),
		DetailsTitle: matrix.DetailsTitle.In(d.Lang), Details: d.matrixDetails(),
	}
	m.Faults = slicex.Map(matrix.Faults[:], func(fault i18n.Text) string { return fault.In(d.Lang) })
	for _, row := range matrix.Summary() {
		r := matrixRow{Name: row.Name.In(d.Lang)}
		for _, e := range row.Entries {
			c := matrixCell{Outcome: e.Outcome.Name(d.Lang), Caveat: e.Caveat.In(d.Lang), Class: "breaks"}
			if e.Run != "" {
				c.Href = d.Run(e.Run, e.Variant, "")
			}
			if e.Outcome == matrix.Safe {
				c.Class = "holds"
			} else if e.Fenced() {
				c.Class = "fenced"
			}
			r.Cells = append(r.Cells, c)
		}
		m.Rows = append(m.Rows, r)
	}
	return m
}

// matrixDetails adds to the tables what Markdown cannot say: colours and tooltips.
func (d document) matrixDetails() template.HTML {
	href := func(r matrix.Evidence) string { return r.Name + ".html" + d.fragment() }
	var edits []string
	for _, l := range matrix.Locks() {
		edits = append(edits, "<h2>"+l.Kind+"</h2>", `<h2 id="`+l.Kind+`">`+l.Kind+"</h2>")
		for _, c := range l.Cells {
			for _, r := range c.Runs {
				link, title := `<a href="`+href(r)+`"`, ` title="`+html.EscapeString(r.Sentence.In(d.Lang))+`"`
				edits = append(edits, link+"><strong>", link+title+` class="breaks"><strong>`, link, link+title+` class="holds"`)
			}
		}
	}
	return template.HTML(strings.NewReplacer(edits...).Replace(string(d.Prose(matrix.Details(d.Lang, href)))))
}
