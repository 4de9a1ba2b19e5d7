package puzzle

import (
	"slices"
	"strings"
	"testing"
)

func to(a, b, wait int) Position { return Position{Next: []int{a, b, wait}} }

var wonPosition = Position{Won: true, Next: []int{None, None, None}}

func TestGraph_restOfGames(t *testing.T) {
	for name, c := range map[string]struct {
		positions []Position
		want      []int
	}{
		"both orders win":      {[]Position{to(1, 2, None), to(2, 2, None), wonPosition}, []int{1, 1, 0}},
		"a refused retry":      {[]Position{to(0, 1, None), wonPosition}, []int{1, 0}},
		"only refused retries": {[]Position{to(0, 0, 1), wonPosition}, []int{None, 0}},
		"only a wait wins":     {[]Position{to(None, None, 1), wonPosition}, []int{None, 0}},
		"one order gets stuck": {[]Position{to(1, 2, 0), to(None, None, 2), wonPosition}, []int{None, None, 0}},
		"a wait can lose":      {[]Position{to(2, None, 1), to(None, None, 1), wonPosition}, []int{1, None, 0}},
		"a circle":             {[]Position{to(1, 2, None), to(0, 2, None), wonPosition}, []int{None, None, 0}},
	} {
		if got := (&Graph{Positions: c.positions}).restOfGames(); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", name, got, c.want)
		}
	}
}

// longPuzzle has two equal boards. Their first step decides the game if it is A's, and loses it if it is B's.
// Then "baa" is the shortest rest.
func longPuzzle() *Puzzle {
	p := testPuzzle()
	b := NewBoard(Graph{Columns: []Column{{Next: None}}, Stores: [][]int{nil}, Positions: []Position{
		to(1, 6, 0), to(2, 3, 5), to(2, 3, 2), to(4, None, 3), to(5, None, 4), wonPosition,
		to(None, None, 6),
	}})
	p.Boards = []*Board{b, b}
	return p
}

func TestGame_playOut(t *testing.T) {
	p := longPuzzle()
	p.OfferPlayOut()
	for _, c := range []struct {
		name, attack, keys, moves string
		title                     Title
		offers                    bool
	}{
		{"undecided", "", ">", "", TitleYourMove, false},
		{"lost", "", "b >", "b", TitleYourMove, false},
		{"decided", "", "a", "a", TitleDecided, true},
		{"the win is the learner's", "", "a >", "abaa", TitleYouBroke, false},
		{"past a refused retry", "", "a a >", "aabaa", TitleYouBroke, false},
		{"too short a rest", "", "a b >", "ab", TitleYourMove, false},
		{"undo takes back one step", "", "a > u", "aba", TitleYourMove, false},
		{"a hint keeps its title", "", "a h", "a", TitleHint, true},
		{"earlier help still counts", "", "enter >", "abaa", TitleBroken, false},
		{"the replay decides", "a", "enter", "a", TitleDecided, true},
		{"a decided patch cannot be called safe", "a", "enter s", "a", TitleDecided, true},
		{"won after the replay", "a", "enter >", "abaa", TitleYouBroke, false},
	} {
		g := NewGame(p, len(c.attack), c.attack)
		for key := range strings.FieldsSeq(c.keys) {
			g.Press(key)
		}
		card := g.Card()
		offers := slices.Contains(card.Tools, Move{PlayOut, Inputs[PlayOut]})
		if g.Played() != c.moves || card.Title != c.title || offers != c.offers {
			t.Errorf("%s: moves %q, title %s, tools %v", c.name, g.Played(), card.Title, card.Tools)
		}
	}
}

func TestGame_playOutNeedsAMoveAndTheOffer(t *testing.T) {
	p := longPuzzle()
	p.Boards[0].Positions[0] = to(1, 1, 0) // the start is decided
	g := NewGame(p, 0, "")
	g.Press(StepA)
	if g.OffersPlayOut() {
		t.Error("a lesson's puzzle offers it")
	}
	p.OfferPlayOut()
	if !g.OffersPlayOut() || NewGame(p, 0, "").OffersPlayOut() {
		t.Error("the offer must begin with the first move")
	}
}
