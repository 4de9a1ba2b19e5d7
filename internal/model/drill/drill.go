// Package drill decides which interview cards are asked, in which order, and when a card
// counts as answered well. The site repeats these rules in js/interview/drill.js, and a
// browser test holds the two equal.
package drill

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// Mastery is how well the learner knows a card. Lower states are asked first.
type Mastery int

// The states of a card.
const (
	Weak Mastery = iota
	New
	Practised
)

// Grade returns Practised if at least three quarters of a card's points were mentioned, and otherwise Weak.
func Grade(mentioned, points int) Mastery {
	if 4*mentioned >= 3*points {
		return Practised
	}
	return Weak
}

// Order returns the cards for a round of practice: the weak ones, the new ones, then the rest.
// Here and below, a card is an index into the course's cards.
func Order(cards []int, state func(card int) Mastery) []int {
	return slices.SortedStableFunc(slices.Values(cards), func(a, b int) int { return cmp.Compare(state(a), state(b)) })
}

// gap is the number of other cards before a weak one returns.
const gap = 3

// Return gives the position at which the weak card round[at] is asked again, or -1 if it
// has returned already. A card returns only once, so that every round ends.
func Return(round []int, at int) int {
	if slices.Contains(round[:at], round[at]) || slices.Contains(round[at+1:], round[at]) {
		return -1
	}
	return min(at+1+gap, len(round))
}

// MockMinutes is the length of a mock interview.
const MockMinutes = 20

// Minutes returns the time for a card and its follow-ups. The first subject is the warm-up.
func Minutes(cards []catalog.Card, card int) int {
	switch c := &cards[card]; {
	case len(c.Steps) > 0:
		return 6
	case c.Subject == cards[0].Subject:
		return 2
	}
	return 3
}

// Mock returns the cards of a mock interview, in the order of their subjects. It fills the time
// with weak cards, then new ones, then the rest. New cards of difficulty 0 precede the other new ones.
// Otherwise it spreads a state's cards over the subjects, and takes new cards from easy to hard and the
// others by lot. random returns a number from 0 to n-1.
func Mock(cards []catalog.Card, state func(card int) Mastery, random func(n int) int) []int {
	var mock, left, rank []int
	for i := range cards {
		left, rank = append(left, i), append(rank, cards[i].Difficulty)
		if state(i) != New {
			rank[i] = 1 + random(1000)
		}
	}
	asked := map[string]int{} // by subject
	for minutes := MockMinutes; ; {
		left = slices.DeleteFunc(left, func(card int) bool {
			return Minutes(cards, card) > minutes || slices.Contains(mock, card)
		})
		if len(left) == 0 {
			slices.Sort(mock)
			return mock
		}
		card := slices.MinFunc(left, func(a, b int) int {
			spread := asked[cards[a].Subject] - asked[cards[b].Subject]
			return cmp.Or(cmp.Compare(state(a), state(b)), min(rank[a], 1)-min(rank[b], 1), spread, rank[a]-rank[b])
		})
		mock, minutes = append(mock, card), minutes-Minutes(cards, card)
		asked[cards[card].Subject]++
	}
}
