package reallib

import (
	"cmp"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/clientplan"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// Subject returns the story with an ID as the library opens it, or nil.
func Subject(id string) *library.Subject {
	s := Find(id)
	if s == nil {
		return nil
	}
	return &library.Subject{Entry: s.entry, Recording: s.open}
}

// Real finds a story by its own ID or by its lesson's.
func Real(id string) (catalog.Real, bool) {
	s := cmp.Or(Find(id), OfLesson(id))
	if s == nil {
		return catalog.Real{}, false
	}
	return catalog.Real{ID: s.ID, Lesson: s.Lesson, Library: s.Library.Name, Version: s.Library.Version}, true
}

func (s *Story) entry(lang i18n.Lang) (catalog.Lesson, bool) {
	out := catalog.Lesson{ID: s.ID}
	if sc, err := s.Scenario(); err == nil { // opening a run reports the error
		out = library.Describe(sc)
	}
	out.Title, out.Question, out.Summary = s.Title().In(lang), s.Question.In(lang), s.Intro.In(lang)
	for i, v := range out.Variants {
		out.Variants[i].Text = s.Variants[v.Name].In(lang)
	}
	return library.Labelled(out, lang, func(variant string) i18n.Text { return s.Labels[variant] }), true
}

// open reads the recorded run of a variant, and adds its texts.
func (s *Story) open(variant string) (*catalog.Recording, error) {
	r, err := s.Run(variant)
	if err != nil {
		return nil, err
	}
	sc := r.Scenario
	rec := &catalog.Recording{
		Trace: r.Trace, Texts: map[i18n.Lang]catalog.Explanations{},
		Focus: catalog.Focus{Headline: s.Headline, Ending: s.Ending, Pair: s.Pair},
		Plans: clientplan.Lines(sc, r.Variant, sc.ParamsOf(sc.Variant(r.Variant))),
	}
	for _, lang := range syllabus.Langs {
		t := library.CommonTexts(lang)
		t.Summary = s.Summary.In(lang)
		t.Lesson = s.Origin().In(lang) + "\n\n" + t.Summary
		for _, m := range r.Trace.Marks() {
			t.Narration[m.Name] = catalog.Narration{Body: s.Narration(m.Name, r.Variant).In(lang)}
		}
		rec.Texts[lang] = t
	}
	return rec, nil
}
