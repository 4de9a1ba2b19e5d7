package library

import (
	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/lessons"
)

// Path implements [catalog.Course].
func (*Library) Path() []string { return lessons.Path() }

// Cards implements [catalog.Course]. It returns nil for an unknown language.
func (*Library) Cards(lang i18n.Lang) []catalog.Card {
	cards, err := lessons.Cards(i18n.Lang(lang))
	if err != nil {
		return nil
	}
	out := make([]catalog.Card, len(cards))
	for i, c := range cards {
		out[i] = catalog.Card{
			ID: c.ID, Subject: c.Subject, Level: c.Level.Title(i18n.Lang(lang)),
			Question: c.Question, Points: c.Points, See: catalog.Sight(c.See),
		}
		for _, f := range c.FollowUps {
			out[i].FollowUps = append(out[i].FollowUps, catalog.FollowUp(f))
		}
	}
	return out
}

var _ catalog.Course = (*Library)(nil)
