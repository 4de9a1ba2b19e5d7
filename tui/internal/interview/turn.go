package interview

import (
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
	point
	modelAnswer
	followQuestion
	followAnswer
	sight
)

// phase is the part of a card that one press of enter reveals.
type phase struct {
	kind kind
	n    int // the index of the step, point or follow-up
}

// turn is one appearance of a card.
type turn struct {
	card     int // an index into menu.cards
	phases   []phase
	at       int          // the index of the current phase
	compared bool         // the points have been shown
	ticked   map[int]bool // the indexes of the ticked points
}

func newTurn(cards []catalog.Card, card int) *turn {
	c, phases := &cards[card], []phase{{kind: question}}
	for i := range c.Steps {
		phases = append(phases, phase{stepQuestion, i}, phase{stepAnswer, i})
	}
	if c.Code != "" {
		phases = append(phases, phase{kind: code})
	}
	for i := range c.Points {
		phases = append(phases, phase{point, i})
	}
	if c.Answer != "" {
		phases = append(phases, phase{kind: modelAnswer})
	}
	for i := range c.FollowUps {
		phases = append(phases, phase{followQuestion, i}, phase{followAnswer, i})
	}
	return &turn{card: card, phases: append(phases, phase{kind: sight}), ticked: map[int]bool{}}
}

func cardsOf(turns []*turn) []int { return slicex.Map(turns, func(t *turn) int { return t.card }) }

func (t *turn) phase() phase { return t.phases[t.at] }

func (t *turn) toggle(point int) {
	if t.ticked[point] {
		delete(t.ticked, point)
	} else {
		t.ticked[point] = true
	}
}
