package library

import (
	"context"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// Extras is what the program adds to the course. Every field is optional.
type Extras struct {
	// Subjects lists functions that return the subject with an ID, or nil.
	Subjects []func(id string) *Subject
	// Real answers [catalog.Library.Real].
	Real func(id string) (catalog.Real, bool)
	// Guide returns the course's guide with further pages.
	Guide func(guide []catalog.Question, lang i18n.Lang) []catalog.Question
}

// Subject is something that opens like a lesson although no chapter lists it, such as an incident.
// It has either Scenario and Texts, or Recording.
type Subject struct {
	// Entry describes the subject. It reports false if the subject cannot be read.
	Entry func(lang i18n.Lang) (catalog.Lesson, bool)

	Scenario func() (*script.Scenario, error)
	Texts    Texts
	// Check reports why the scenario cannot run here. It may be nil.
	Check func(ctx context.Context) error

	// Recording returns a variant that was recorded elsewhere.
	Recording func(variant string) (*catalog.Recording, error)
}

func (l *Library) openSubject(ctx context.Context, s *Subject, variant string) (*catalog.Recording, error) {
	if s.Recording != nil {
		return s.Recording(variant)
	}
	if s.Check != nil {
		if err := s.Check(ctx); err != nil {
			return nil, err
		}
	}
	sc, err := s.Scenario()
	if err != nil {
		return nil, err
	}
	return l.run(ctx, sc, variant, s.Texts)
}

// Unlisted implements [catalog.Library] for the extras' subjects, and the runs of the board and the finale.
func (l *Library) Unlisted(id string, lang i18n.Lang) (catalog.Lesson, bool) {
	if s := l.origin(id).subject(); s != nil {
		return s.Entry(lang)
	}
	if c := findCell(id); c != nil {
		return c.entry(lang), true
	}
	return catalog.Lesson{}, false
}

// Real implements [catalog.Library].
func (l *Library) Real(id string) (catalog.Real, bool) {
	if l.Extras.Real == nil {
		return catalog.Real{}, false
	}
	return l.Extras.Real(id)
}
