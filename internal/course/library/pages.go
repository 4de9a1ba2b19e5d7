package library

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/lessons"
)

// Glossary implements [catalog.Library]. What cannot be read is left out.
func (*Library) Glossary(lang i18n.Lang) []catalog.Term {
	terms, err := lessons.Glossary(i18n.Lang(lang))
	if err != nil {
		return nil
	}
	out := make([]catalog.Term, len(terms))
	for i, t := range terms {
		out[i] = catalog.Term(t)
	}
	return out
}

// Guide implements [catalog.Library]. What cannot be read is left out.
func (*Library) Guide(lang i18n.Lang) []catalog.Question {
	questions, err := lessons.Guide(i18n.Lang(lang))
	if err != nil {
		return nil
	}
	questions = withMatrix(questions, i18n.Lang(lang))
	out := make([]catalog.Question, len(questions))
	for i, q := range questions {
		out[i] = catalog.Question{ID: q.ID, Title: q.Title, Text: q.Text}
		for _, a := range q.Answers {
			out[i].Answers = append(out[i].Answers, catalog.Answer{
				Text: a.Text, Next: a.Next, Lesson: a.Lesson, Variant: a.Variant, At: a.At, Changes: (*catalog.Change)(a.Changes),
			})
		}
	}
	return out
}
