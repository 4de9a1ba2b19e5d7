package library

import (
	"context"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/tasks"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

// Glossary implements [catalog.Library]. It returns nil for an unknown language.
func (*Library) Glossary(lang i18n.Lang) []catalog.Term {
	terms, _ := syllabus.Glossary(lang) // nil after an error
	return terms
}

// Guide implements [catalog.Library]. It returns nil for an unknown language.
func (l *Library) Guide(lang i18n.Lang) []catalog.Question {
	guide, err := syllabus.Guide(lang)
	if err != nil {
		return nil
	}
	if l.Extras.Guide != nil {
		return l.Extras.Guide(guide, lang)
	}
	return guide
}

// Path implements [catalog.Library].
func (*Library) Path() []string { return syllabus.Path() }

// Cards implements [catalog.Library]. It returns nil for an unknown language.
func (*Library) Cards(lang i18n.Lang) []catalog.Card {
	cards, _ := syllabus.Cards(lang) // nil after an error
	return cards
}

// Tasks implements [catalog.Library].
func (*Library) Tasks() []string { return tasks.IDs() }

// Task implements [catalog.Library].
func (*Library) Task(ctx context.Context, id string, seed uint64) (*catalog.Task, error) {
	return tasks.Draw(ctx, id, seed)
}
