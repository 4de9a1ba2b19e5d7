package site

import (
	"html/template"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/listing"
	"github.com/lockstep-sim/lockstep/internal/web/page"
	"github.com/lockstep-sim/lockstep/lessons"
)

// lockDocument names the document with an approach's one-file lock. All use the template lock.html.
func lockDocument(a catalog.Approach) string { return "lock-" + a.ID }

// addApproaches adds each approach's lock, and the paths that are not the course.
func (s *Site) addApproaches() {
	for i, a := range s.lib.Approaches() {
		for _, lang := range lessons.Langs {
			s.add(documentPath(lockDocument(a), lang), document{site: s, Name: lockDocument(a), Lang: lang}.render)
		}
		if i == 0 {
			continue
		}
		var path []*run
		for n, id := range a.Lessons {
			position := words["onApproach"].With(a.Name, n+1, len(a.Lessons))
			back := page.Link{Text: position, Href: Index, OffRoute: toIndex.Text}
			path = append(path, &run{path: coursePath(id), source: s.embedded(id), back: back})
		}
		s.addSeries(path, page.Link{Text: words["oneFile"], Href: documentPath(lockDocument(a), i18n.English)})
	}
}

// approach is a [catalog.Approach] in a document.
type approach struct {
	Name, Idea string
	Start      string         // the address of its first lesson
	Lock       string         // the address of its one-file lock
	Stops      []courseLesson // nil for the approach of the course, which is listed apart
}

// Approaches returns all kinds of locks, starting with that of the course.
func (d document) Approaches() (list []approach) {
	for i, a := range d.site.lib.Approaches() {
		shown := approach{
			Name: a.Name.In(d.Lang), Idea: a.Idea.In(d.Lang),
			Start: coursePath(a.Lessons[0]) + d.fragment(), Lock: d.Href(lockDocument(a)),
		}
		if i > 0 {
			shown.Stops = d.stops(a.Lessons, 1)
		}
		list = append(list, shown)
	}
	return list
}

// oneFile is the data of the document at the end of a path.
type oneFile struct {
	document
	Title, Idea, File string
	Code              template.HTML
	Next              *approach // nil after the last
}

// oneFile returns nil if the document shows no lock.
func (d document) oneFile() (*oneFile, error) {
	all := d.site.lib.Approaches()
	i := slices.IndexFunc(all, func(a catalog.Approach) bool { return lockDocument(a) == d.Name })
	if i < 0 {
		return nil, nil
	}
	a := all[i]
	text, err := d.site.lib.Source(a.File)
	if err != nil {
		return nil, err
	}
	var rows []listing.Row
	for _, line := range listing.Parse(a.File, text).Lines {
		rows = append(rows, listing.Row{Line: line})
	}
	f := &oneFile{
		document: d, Title: words["lockTitle"].With(a.Name).In(d.Lang), Idea: a.Idea.In(d.Lang), File: a.File,
		Code: template.HTML(page.JavaRows(rows)),
	}
	if i+1 < len(all) {
		f.Next = &d.Approaches()[i+1]
	}
	return f, nil
}
