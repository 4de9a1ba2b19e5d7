package interview

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// againAfter is the number of other questions before a postponed one returns.
const againAfter = 5

// round is the screen that goes through a deck.
type round struct {
	app       *screen.App
	menu      *menu
	keys      []screen.Key
	turns     []*turn
	at        int          // the index of the current turn
	postponed map[int]bool // the cards put off in this round, which stay due next time
}

// turn is one appearance of a card. Its items are the points, the follow-ups and the sight.
type turn struct {
	card     int // an index into menu.cards
	revealed bool
	chosen   int          // the index of an item
	marked   map[int]bool // by item: a ticked point, or a follow-up that shows its answer
}

func newTurn(card int) *turn { return &turn{card: card, marked: map[int]bool{}} }

// newRound asks the cards to see again first, then new ones, then the rest.
func newRound(m *menu, cards []int) *round {
	var again, fresh, rest []*turn
	for _, i := range cards {
		switch state := m.app.Progress.Card(m.cards[i].ID); {
		case state.Again:
			again = append(again, newTurn(i))
		case !state.Practised:
			fresh = append(fresh, newTurn(i))
		default:
			rest = append(rest, newTurn(i))
		}
	}
	r := &round{app: m.app, menu: m, turns: slices.Concat(again, fresh, rest), postponed: map[int]bool{}}
	r.keys = r.declareKeys()
	return r
}

func (r *round) turn() *turn { return r.turns[r.at] }

func (r *round) card() *catalog.Card { return &r.menu.cards[r.turn().card] }

// action is what the chosen item is ready for.
type action int

const (
	compare action = iota
	tick
	showAnswer
	openRun
)

func (r *round) action() action {
	switch t, c := r.turn(), r.card(); {
	case !t.revealed:
		return compare
	case t.chosen < len(c.Points):
		return tick
	case t.chosen < len(c.Points)+len(c.FollowUps) && !t.marked[t.chosen]:
		return showAnswer
	}
	return openRun
}

// goOn shows what is still hidden, or else moves to the next item, and after the last to the next question.
func (r *round) goOn() {
	switch a := r.action(); {
	case a == compare || a == showAnswer:
		r.act()
	case r.atLastItem():
		r.next()
	default:
		r.move(1)
	}
}

func (r *round) atLastItem() bool {
	return r.turn().chosen == len(r.card().Points)+len(r.card().FollowUps)
}

func (r *round) act() {
	t, c := r.turn(), r.card()
	switch r.action() {
	case compare:
		t.revealed = true
		r.app.Progress.SetCard(c.ID, progress.Card{Practised: true, Again: r.postponed[t.card]})
	case tick, showAnswer:
		t.marked[t.chosen] = !t.marked[t.chosen]
	case openRun:
		if i := t.chosen - len(c.Points); i < len(c.FollowUps) {
			r.app.OpenLesson(c.FollowUps[i].Lesson)
			return
		}
		r.app.Open(catalog.Link{Lesson: c.See.Lesson, Variant: c.See.Variant, At: c.See.Mark, Before: true})
	}
}

func (r *round) move(by int) {
	if t, c := r.turn(), r.card(); t.revealed {
		t.chosen = max(0, min(t.chosen+by, len(c.Points)+len(c.FollowUps)))
	}
}

// next goes to the next question, or back to the menu after the last.
func (r *round) next() {
	if r.at+1 < len(r.turns) {
		r.at++
		return
	}
	r.app.Pop()
	r.app.Notice = lastCard.In(r.app.Lang)
}

// postpone goes on, and asks the card again after five others or at the end of the round.
func (r *round) postpone() {
	card, id := r.turn().card, r.card().ID
	r.postponed[card] = true
	r.app.Progress.SetCard(id, progress.Card{Practised: r.app.Progress.Card(id).Practised, Again: true})
	r.at++
	if !slices.ContainsFunc(r.turns[r.at:], func(t *turn) bool { return t.card == card }) {
		r.turns = slices.Insert(r.turns, min(r.at+againAfter, len(r.turns)), newTurn(card))
	}
	r.app.Notice = comesBack.In(r.app.Lang)
}
