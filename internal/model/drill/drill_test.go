package drill

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
)

// deck has seven subjects of five cards. The second of each is the easiest, and the last card has steps.
func deck() []catalog.Card {
	cards := make([]catalog.Card, 35)
	for i := range cards {
		cards[i].Subject, cards[i].Difficulty = fmt.Sprint(i/5), []int{4, 1, 2, 5, 6}[i%5]
	}
	cards[34].Steps = make([]catalog.FollowUp, 8)
	return cards
}

func TestGrade_threeOfFour(t *testing.T) {
	for ticked, want := range []Mastery{Weak, Weak, Weak, Practised, Practised} {
		if got := Grade(ticked, 4); got != want {
			t.Errorf("%d of 4 gives state %d, want %d", ticked, got, want)
		}
	}
}

func TestOrder_weakThenNew(t *testing.T) {
	states := []Mastery{Practised, New, Weak, New, Weak}
	if got := Order([]int{0, 1, 2, 3, 4}, func(card int) Mastery { return states[card] }); !slices.Equal(got, []int{2, 4, 1, 3, 0}) {
		t.Errorf("got %v", got)
	}
}

func TestReturn_onceAfterThreeOthers(t *testing.T) {
	round := []int{7, 1, 2, 3, 4, 1}
	for at, want := range []int{4, -1, 6, 6, 6, -1} {
		if got := Return(round, at); got != want {
			t.Errorf("the card at %d returns at %d, want %d", at, got, want)
		}
	}
}

func TestMock_weakThenEasyThenMastered(t *testing.T) {
	for name, c := range map[string]struct{ weak, practised, want []int }{
		"first":                 {want: []int{1, 6, 11, 16, 21, 26, 31}},
		"second":                {weak: []int{6}, practised: []int{1, 11, 16, 21, 26, 31}, want: []int{2, 6, 12, 17, 22, 27, 32}},
		"weak in one subject":   {weak: []int{5, 8, 9}, want: []int{1, 5, 8, 9, 11, 16, 21}},
		"long weak card":        {weak: []int{34}, want: []int{1, 6, 11, 16, 21, 34}},
		"a subject is mastered": {practised: []int{30, 31, 32, 33, 34}, want: []int{1, 2, 6, 11, 16, 21, 26}},
	} {
		state := func(card int) Mastery {
			switch {
			case slices.Contains(c.weak, card):
				return Weak
			case slices.Contains(c.practised, card):
				return Practised
			}
			return New
		}
		if got := Mock(deck(), state, rand.IntN); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

func TestMock_difficultyZeroBeatsTheSpread(t *testing.T) {
	cards := deck()
	for i := 5; i < 10; i++ {
		cards[i].Difficulty = 0
	}
	if got := Mock(cards, func(int) Mastery { return New }, rand.IntN); !slices.Equal(got, []int{1, 5, 6, 7, 8, 9, 11}) {
		t.Errorf("got %v", got)
	}
}

func TestMock_variesWhenNoCardIsNew(t *testing.T) {
	for _, all := range []Mastery{Weak, Practised} {
		cards, random, asked := deck(), rand.New(rand.NewPCG(1, 2)), map[int]bool{}
		for range 200 {
			mock, minutes := Mock(cards, func(int) Mastery { return all }, random.IntN), 0
			for _, card := range mock {
				asked[card] = true
				minutes += Minutes(cards, card)
			}
			if minutes < MockMinutes-1 || minutes > MockMinutes {
				t.Fatalf("%v takes %d minutes", mock, minutes)
			}
		}
		if len(asked) != len(cards) {
			t.Errorf("in state %d, only %d cards are ever asked", all, len(asked))
		}
	}
}
