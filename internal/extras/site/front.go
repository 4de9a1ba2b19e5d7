package site

import (
	"context"
	"html/template"
)

// front is the data of the front page.
type front struct {
	document
	Hero hero
	Own  []entry
}

// entry is a row of a list.
type entry struct {
	Href  string
	Label string // a short ID, a file's name, or the kind of text
	Title string
	Text  string
	ID    string // of a lesson
}

// About returns the text as HTML.
func (e entry) About() template.HTML { return document{}.Line(e.Text) }

func (d document) front(ctx context.Context) (*front, error) {
	f := &front{document: d}
	for _, r := range d.site.own {
		e := ownEntry(r, d.Lang)
		f.Own = append(f.Own, entry{Href: e.Href.In(d.Lang), Label: e.Label.En, Title: e.Title.En, Text: e.Text.En})
	}
	var err error
	f.Hero, err = d.hero(ctx)
	return f, err
}
