// Package lookup finds words in the lessons, the glossary, the guide and the interview
// questions, in English and in Chinese.
package lookup

import (
	"errors"
	"strings"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons"
)

// Kind is a sort of text.
type Kind int

// The kinds, in the order in which they are shown.
const (
	Lesson Kind = iota
	Term
	Guide
	Card
)

// Entry is a text that can be found.
type Entry struct {
	Kind      Kind
	ID, Title string
	Text      string        // Markdown
	See       lessons.Sight // the run that a card refers to
}

// Entries returns all texts of a language. It fails if an embedded text is malformed.
func Entries(lang i18n.Lang) ([]Entry, error) {
	var out []Entry
	for _, chapter := range lessons.Chapters() {
		for _, id := range chapter.Lessons() {
			l, err := lessons.Load(id, lang)
			if err != nil {
				return nil, err
			}
			out = append(out, Entry{Kind: Lesson, ID: id, Title: l.Title, Text: l.Question + "\n" + l.Body()})
		}
	}
	terms, termsErr := lessons.Glossary(lang)
	for _, t := range terms {
		out = append(out, Entry{Kind: Term, ID: t.ID, Title: t.Name, Text: t.Text})
	}
	guide, guideErr := lessons.Guide(lang)
	for _, q := range guide {
		if strings.HasPrefix(q.ID, lessons.GuideInterview) || strings.HasPrefix(q.ID, "q-") {
			continue // made from the cards
		}
		e := Entry{Kind: Guide, ID: q.ID, Title: q.Title, Text: q.Text}
		for _, a := range q.Answers {
			e.Text += "\n" + a.Text
		}
		out = append(out, e)
	}
	cards, cardsErr := lessons.Cards(lang)
	for _, c := range cards {
		e := Entry{Kind: Card, ID: c.ID, Title: c.Question, Text: strings.Join(c.Points, "\n"), See: c.See}
		for _, f := range c.FollowUps {
			e.Text += "\n" + f.Question + " " + f.Answer
		}
		out = append(out, e)
	}
	return out, errors.Join(termsErr, guideErr, cardsErr)
}
