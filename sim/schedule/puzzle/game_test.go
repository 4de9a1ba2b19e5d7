package puzzle

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
)

// testPuzzle has the moves a, b and t. On its first board, "ab" wins, and "b" is a dead end. The second
// board falls only to "aab", and the third is safe.
func testPuzzle() *Puzzle {
	board := func(positions ...Position) *Board {
		b := NewBoard(Graph{Columns: []Column{{Next: None}}, Stores: [][]int{nil}, Positions: positions})
		b.Idea, b.Verdict = i18n.Same("idea"), i18n.Same("verdict")
		return b
	}
	won := Position{Won: true, Next: []int{None, None, 2}}
	return &Puzzle{
		Rules: i18n.Same("rules"), LeftOut: i18n.Same("left out"),
		Moves: []Move{{StepA, i18n.Same("step A")}, {StepB, i18n.Same("step B")}, {Wait, i18n.Same("wait")}},
		Boards: []*Board{
			board(to(1, 3, 0), to(1, 2, 1), won, to(None, None, 3)),
			board(to(1, 3, 0), to(4, 3, 1), won, to(None, None, 3), to(None, 2, 4)),
			board(to(1, None, 0), to(None, 2, 1), to(None, None, 2)),
		},
	}
}

func TestGame_Press(t *testing.T) {
	for _, c := range []struct {
		name        string
		board       int
		keys, moves string
		title       Title
		text        string // a part of the card's first paragraph
	}{
		{"start", 0, "", "", TitleYourMove, "rules"},
		{"win", 0, "a b", "ab", TitleYouBroke, "verdict"},
		{"no move after a win", 0, "a b t a h", "ab", TitleYouBroke, "verdict"},
		{"refusal is no move", 0, "a a", "a", TitleYourMove, "A asks again"},
		{"idle wait is no move", 0, "t", "", TitleYourMove, "no lease runs out"},
		{"dead end", 0, "b", "b", TitleYourMove, "No win is left"},
		{"undo", 0, "a b u", "a", TitleYourMove, "rules"},
		{"undo at the start", 0, "u", "", TitleYourMove, "rules"},
		{"the idea stays", 0, "h a", "a", TitleHint, "idea"},
		{"the idea is help", 0, "h a b", "ab", TitleBroken, "verdict"},
		{"second hint", 0, "a h h", "a", TitleHint, "step B"},
		{"second hint is help", 0, "a h h b", "ab", TitleBroken, "verdict"},
		{"hint in a dead end", 0, "b h h", "b", TitleHint, "**1**"},
		{"enter leaves a dead end", 0, "b enter", "", TitleYourMove, "undone"},
		{"show me from a dead end", 0, "b tab", "ab", TitleBroken, "verdict"},
		{"the first lock cannot be called safe", 0, "s", "", TitleYourMove, "rules"},
		{"before the replay", 1, "", "", TitlePatched, "still win"},
		{"replay", 1, "enter", "ab", TitleYourMove, "The same moves do not win"},
		{"anew", 1, "enter enter", "", TitleYourMove, "Find another order"},
		{"a dead end gives no verdict away", 1, "enter r b", "b", TitleYourMove, "Nothing broke"},
		{"a safe board says the same", 2, "enter r a b", "ab", TitleYourMove, "Nothing broke"},
		{"wrong claim", 1, "enter s", "", TitleNotSafe, "idea"},
		{"dead end after a wrong claim", 1, "enter s b", "b", TitleYourMove, "No win is left"},
		{"win after a wrong claim", 1, "enter s a a b", "aab", TitleYouBroke, "verdict"},
		{"cannot move", 2, "enter r b", "", TitleYourMove, "B cannot move"},
		{"right claim", 2, "enter s", "ab", TitleRight, "verdict"},
		{"shown to be safe", 2, "enter tab", "ab", TitleSafe, "verdict"},
	} {
		t.Run(c.name, func(t *testing.T) {
			attack := ""
			if c.board > 0 {
				attack = "ab"
			}
			g := NewGame(testPuzzle(), c.board, attack)
			for key := range strings.FieldsSeq(c.keys) {
				g.Press(key)
			}
			if card := g.Card(); g.Played() != c.moves || card.Title != c.title || !strings.Contains(card.Text[0].En, c.text) {
				t.Errorf("moves %q, title %s, text %q", g.Played(), card.Title, card.Text[0].En)
			}
		})
	}
}

func TestGame_replayThatStillWins(t *testing.T) {
	g := NewGame(testPuzzle(), 1, "aabt")
	g.Press(GoOn)
	if card := g.Card(); card.Title != TitleStillBreaks || g.Win() != "aab" || !g.Solved() {
		t.Errorf("title %s after %q", card.Title, g.Win())
	}
}

func TestGame_replayNamesSkippedMoves(t *testing.T) {
	for attack, want := range map[string]Note{"ab": NoteSurvived, "bab": NoteSkipped, "atb": NoteSkipped} {
		g := NewGame(testPuzzle(), 2, attack)
		g.Press(GoOn)
		if got := g.Card().Text[0]; got != Notes[want] {
			t.Errorf("after %q the card says %q", attack, got.En)
		}
	}
}

func TestGame_enterAloneSolves(t *testing.T) {
	for board, want := range []int{2, 5, 3} {
		attack := ""
		if board > 0 {
			attack = "ab"
		}
		g, presses := NewGame(testPuzzle(), board, attack), 0
		for ; !g.Over() && presses < 10; presses++ {
			g.Press(GoOn)
		}
		if presses != want || !g.Aided() {
			t.Errorf("board %d: %d presses, want %d; aided: %t", board, presses, want, g.Aided())
		}
	}
}

func TestPuzzle_winsAndTempting(t *testing.T) {
	p := testPuzzle()
	got := []string{p.ShortestWin(0), p.ShortestWin(1), p.ShortestWin(2)}
	if !reflect.DeepEqual(got, []string{"ab", "aab", ""}) || p.Tempting() != 1 {
		t.Errorf("wins %q, tempting %d", got, p.Tempting())
	}
}

func TestPosition_JSON(t *testing.T) {
	want := Position{Columns: [2]int{3, 4}, Stores: 5, Won: true, Next: []int{None, 7}}
	data, _ := json.Marshal(want)
	var got Position
	if err := json.Unmarshal(data, &got); err != nil || string(data) != "[3,4,5,1,-1,7]" || !reflect.DeepEqual(got, want) {
		t.Errorf("%s gives %v, %v", data, got, err)
	}
	if json.Unmarshal([]byte("[1,2]"), &got) == nil {
		t.Error("two numbers are accepted")
	}
}
