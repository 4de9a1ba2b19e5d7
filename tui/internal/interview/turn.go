package interview

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// kind is what the screen shows in a phase.
type kind int

// The kinds of phases, in the order of a card.
const (
	question kind = iota
	stepQuestion
	stepAnswer
	code
	points
	modelAnswer
	followQuestion
	followAnswer
	sight
)

// phase is a part of a card. One press of enter reveals the phases up to the next question.
type phase struct {
	kind kind
	n    int // the index of the step or follow-up
}

// turn is one appearance of a card.
type turn struct {
	card   int // an index into menu.cards
	phases []phase
	at     int // the index of the current phase
	scored bool
	score  int // the number of points that the learner had
}

func newTurn(cards []catalog.Card, card int) *turn {
	c, phases := &cards[card], []phase{{kind: question}}
	for i := range c.Steps {
		phases = append(phases, phase{stepQuestion, i}, phase{stepAnswer, i})
	}
	if c.Code != "" {
		phases = append(phases, phase{kind: code})
	}
	phases = append(phases, phase{kind: points})
	if c.Answer != "" {
		phases = append(phases, phase{kind: modelAnswer})
	}
	for i := range c.FollowUps {
		phases = append(phases, phase{followQuestion, i}, phase{followAnswer, i})
	}
	return &turn{card: card, phases: append(phases, phase{kind: sight})}
}

func cardsOf(turns []*turn) []int { return slicex.Map(turns, func(t *turn) int { return t.card }) }

func (t *turn) phase() phase { return t.phases[t.at] }

// waits reports whether the current phase asks something of the learner, or ends the card.
func (t *turn) waits() bool {
	return slices.Contains([]kind{stepQuestion, points, followQuestion, sight}, t.phase().kind)
}
