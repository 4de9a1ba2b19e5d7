package site

import (
	"bytes"
	"context"
	"encoding/base64"
	"html/template"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/course/library"
	"github.com/lockstep-sim/lockstep/internal/course/lookup"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/internal/model/scene"
	"github.com/lockstep-sim/lockstep/internal/web/picture"
	"github.com/lockstep-sim/lockstep/lessons"
)

// showcase is the lesson whose decisive moment the front page shows.
const showcase = "redis/02-del-mis-delete"

// front is the data of the front page.
type front struct {
	document
	Picture   template.URL
	Showcase  entry
	Own, Path []entry
	Chapters  []chapter
	Texts     []entry // for the search
}

type chapter struct {
	Title   string
	Lessons []entry
}

// entry is a row of a list; see js/find.js.
type entry struct {
	Href  string `json:"href"`
	Label string `json:"label"` // a short ID, a file's name, or the kind of text
	Title string `json:"title"`
	Text  string `json:"text"`
	Keys  string `json:"keys"` // searched like the title, but not shown
}

// About returns the text as HTML.
func (e entry) About() template.HTML { return document{}.Line(e.Text) }

func (d document) front(ctx context.Context) (*front, error) {
	f := &front{document: d, Path: make([]entry, len(lessons.Path()))}
	for _, r := range d.site.own {
		l, _ := r.source.Lesson(d.Lang)
		var variants []string
		for _, v := range l.Variants {
			variants = append(variants, v.Name)
		}
		f.Own = append(f.Own, entry{
			Href: r.path + d.fragment(), Label: scene.Plain(r.source.Name()).En,
			Title: scene.Plain(l.Title).En, Text: scene.Plain(strings.Join(variants, " · ")).En,
		})
	}
	for _, c := range d.site.lib.Chapters(d.Lang) {
		f.addChapter(c)
	}
	if err := f.addTexts(); err != nil {
		return nil, err
	}
	return f, f.addPicture(ctx)
}

func (f *front) addChapter(c catalog.Chapter) {
	var entries []entry
	for _, l := range c.Lessons {
		e := entry{Href: f.Run(l.ID, "", ""), Label: library.ShortID(l.ID), Title: l.Title, Text: l.Question}
		entries = append(entries, e)
		if l.ID == showcase {
			f.Showcase = e
		}
		if i := slices.Index(lessons.Path(), l.ID); i >= 0 {
			e.Href = coursePath(l.ID) + f.fragment()
			f.Path[i] = e
		}
	}
	f.Chapters = append(f.Chapters, chapter{c.Title, entries})
}

// referencePages name the document of each kind of text, and the prefix of its anchors.
var referencePages = map[lookup.Kind]struct{ document, anchor string }{
	lookup.Term: {"glossary", "#"}, lookup.Guide: {"guide", "#"}, lookup.Card: {"interview", "#q-"},
}

func (f *front) addTexts() error {
	f.Texts = slices.Clone(f.Own)
	texts, err := lookup.Entries(f.Lang)
	for _, t := range texts {
		e := entry{Title: lookup.Plain(t.Title), Text: lookup.Plain(t.Text), Keys: t.ID}
		if home, ok := referencePages[t.Kind]; ok {
			e.Href, e.Label = documentPath(home.document, f.Lang)+home.anchor+t.ID, words[home.document].In(f.Lang)
		} else {
			e.Href, e.Label = f.Run(t.ID, "", ""), library.ShortID(t.ID)
		}
		f.Texts = append(f.Texts, e)
	}
	return err
}

func (f *front) addPicture(ctx context.Context) error {
	rec, err := f.site.lib.Open(ctx, showcase, "")
	if err != nil {
		return err
	}
	var svg bytes.Buffer
	err = picture.SVG(&svg, picture.Run{ID: showcase, Title: f.Showcase.Title, Recording: rec, Lang: f.Lang})
	f.Picture = template.URL("data:image/svg+xml;base64," + base64.StdEncoding.EncodeToString(svg.Bytes()))
	return err
}
