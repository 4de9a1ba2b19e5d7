package site

import (
	"html/template"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/listing"
	"github.com/lockstep-sim/lockstep/internal/web/page"
	"github.com/lockstep-sim/lockstep/lessons"
)

// lockDocument names the document with an approach's one-file lock. All use the template lock.html.
func lockDocument(a catalog.Approach) string { return "lock-" + a.ID }

// addApproaches adds each approach's lock.
func (s *Site) addApproaches() {
	for _, a := range s.lib.Approaches() {
		for _, lang := range lessons.Langs {
			s.add(documentPath(lockDocument(a), lang), document{site: s, Name: lockDocument(a), Lang: lang}.render)
		}
	}
}

// approach is a [catalog.Approach] in a document.
type approach struct {
	Name, Idea string
	Lock       string // the address of its one-file lock
}

// Approaches returns all kinds of locks, in the order of the course.
func (d document) Approaches() (list []approach) {
	for _, a := range d.site.lib.Approaches() {
		list = append(list, approach{a.Name.In(d.Lang), a.Idea.In(d.Lang), d.Href(lockDocument(a))})
	}
	return list
}

// LockOf returns the address of the document that shows an approach's file.
func (d document) LockOf(file string) string {
	return d.Href(lockDocument(slicex.Find(d.site.lib.Approaches(), func(a catalog.Approach) bool { return a.File == file })))
}

// oneFile is the data of the document with a one-file lock.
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
	f := &oneFile{
		document: d, Title: words["lockTitle"].With(a.Name).In(d.Lang), Idea: a.Idea.In(d.Lang), File: a.File,
		Code: highlighted(a.File, text),
	}
	if i+1 < len(all) {
		f.Next = &d.Approaches()[i+1]
	}
	return f, nil
}

// highlighted returns source code in colour. The file's name tells the language.
func highlighted(file, text string) template.HTML {
	var rows []listing.Row
	for _, line := range listing.Parse(file, text).Lines {
		rows = append(rows, listing.Row{Line: line})
	}
	return template.HTML(page.JavaRows(rows))
}
