package interview

import (
	"math/rand/v2"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/dev/golden"
	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/progress"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

// start opens the menu of a library that has only cards.
func start(keys ...string) *screen.App {
	a := screentest.NewApp(screentest.Only(&screentest.Course{}), 80, 24)
	a.Open = func(catalog.Link) {}
	Open(a)
	screentest.Press(a, keys...)
	return a
}

// shortRound begins with all cards, and cuts the round down to Q1 and Q5.
func shortRound() *screen.App {
	a := start("enter")
	r := a.Top().(*round)
	r.turns = append(r.turns[:1], r.turns[4])
	return a
}

// answer scores the current card, goes to the next question, and returns the card's ID.
func answer(a *screen.App, score int) string {
	r := a.Top().(*round)
	id := r.card().ID
	for r.turn().passage().kind != points {
		screentest.Press(a, "enter")
	}
	screentest.Press(a, strconv.Itoa(score), "tab")
	return id
}

// wantRest answers the round's remaining questions well, compares their IDs, and leaves the result.
func wantRest(t *testing.T, a *screen.App, want string) {
	t.Helper()
	var ids []string
	for r := a.Top(); a.Top() == r; {
		ids = append(ids, answer(a, 3))
	}
	if got := strings.Join(ids, " "); got != want {
		t.Errorf("asked %s, want %s", got, want)
	}
	screentest.Press(a, "enter")
}

func TestDraw_golden(t *testing.T) {
	a := shortRound()
	golden.Check(t, "testdata/question.golden", screentest.Gallery(a))
	screentest.Press(a, "enter", "2", "enter")
	golden.Check(t, "testdata/card.golden", screentest.Gallery(a))
	screentest.Press(a, "tab", "tab", "tab")
	golden.Check(t, "testdata/result.golden", screentest.Gallery(a))
	screentest.Press(a, "esc")
	golden.Check(t, "testdata/menu.golden", screentest.Gallery(a))
}

func TestWeakCard_returnsUntilAnsweredWell(t *testing.T) {
	a := start("enter")
	answer(a, 4)
	answer(a, 0)
	screentest.WantSeen(t, a, "will come back")
	for _, want := range []string{"Q3", "Q4", "Q5"} {
		if got := answer(a, 3); got != want {
			t.Fatalf("asked %s, want %s", got, want)
		}
	}
	if id := answer(a, 2); id != "Q2" || a.Progress.Card(id) != (progress.CardResult{Again: true}) {
		t.Fatalf("asked %s, and stored %+v", id, a.Progress.Card(id))
	}
	wantRest(t, a, "Q6 Q7 Q8")
	screentest.WantSeen(t, a, "7 of 8 answered well")
	screentest.Press(a, "enter")
	wantRest(t, a, "Q2 Q1 Q3 Q4 Q5 Q6 Q7 Q8")
	screentest.Press(a, "j", "enter")
	screentest.WantSeen(t, a, "8 of 8 answered well", "Nothing to see again")
}

func TestWeakCard_fromReleasedProgram(t *testing.T) {
	a := start()
	a.Progress.SetCard("Q6", progress.CardResult{Practised: true, Again: true})
	screentest.WantSeen(t, a, "0 of 8 answered well")
	screentest.Press(a, "j", "enter")
	wantRest(t, a, "Q6")
}

func TestSkip_recordsNothing(t *testing.T) {
	if a := start("enter", "tab"); a.Progress.Card("Q1") != (progress.CardResult{}) || len(a.Top().(*round).turns) != 8 {
		t.Errorf("stored %+v:\n%s", a.Progress.Card("Q1"), screentest.Seen(a))
	}
}

func TestResult_opensRunOfWeakCard(t *testing.T) {
	a := shortRound()
	answer(a, 3)
	answer(a, 1)
	answer(a, 1)
	screentest.WantSeen(t, a, "1 of 2 questions well", "Q5", "1 of 4", "redis/02")
	var opened catalog.Link
	a.Open = func(l catalog.Link) { opened = l }
	screentest.Press(a, "space")
	if opened.At != "a-wakes" {
		t.Errorf("space opened %+v", opened)
	}
}

func TestCard_hidesEachAnswerUntilEnter(t *testing.T) {
	a := start("G", "enter", "tab", "tab")
	for i, text := range []string{
		"Write it on paper", "return 0", "And a failover?", "lose the key", "Use a token",
		"Q8", "My lease can expire", "no longer be mine",
	} {
		if i > 0 {
			if strings.Contains(screentest.Seen(a), text) {
				t.Errorf("%q shows too early:\n%s", text, screentest.Seen(a))
			}
			screentest.Press(a, "enter")
		}
		screentest.WantSeen(t, a, text)
	}
}

func TestDecks_subjectAndLevel(t *testing.T) {
	a := start("G", "enter")
	wantRest(t, a, "Q3 Q4 Q7 Q8")
	screentest.Click(t, a, "Databases")
	screentest.Click(t, a, "Databases")
	wantRest(t, a, "Q5 Q6 Q7 Q8")
}

func TestSpace_opensRuns(t *testing.T) {
	a := start("enter", "G")
	var got []catalog.Link
	a.Open = func(l catalog.Link) { got = append(got, l) }
	screentest.Press(a, "space")
	screentest.Click(t, a, "And a pause?")
	want := []catalog.Link{
		{Lesson: "redis/02-del-mis-delete", Variant: "del-unlock", At: "a-wakes", Before: true},
		{Lesson: "redis/15-long-pause"},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("opened %+v, want %+v", got, want)
	}
}

func TestKeys_choiceComesIntoView(t *testing.T) {
	a, random := start(), rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		keys := a.Top().Keys()
		screentest.Press(a, keys[random.IntN(len(keys))].Names[0])
		screentest.Resize(a, 40+random.IntN(45), 12+random.IntN(14))
		screentest.MouseAt(a, 5, random.IntN(60), tea.MouseLeft)
		if r, ok := a.Top().(*round); ok && !slices.Contains([]kind{question, code}, r.turn().passage().kind) && r.sheet().below() == 0 {
			screentest.WantSeen(t, a, "▸")
		}
	}
}

func TestEnter_showsEverythingAndEnds(t *testing.T) {
	a := start("enter")
	screentest.Resize(a, 40, 12)
	r := a.Top().(*round)
	r.menu.cards[0].Answer = strings.Repeat("word ", 70) + "middle " + strings.Repeat("word ", 70) + "last"
	a.Open = func(l catalog.Link) { t.Errorf("enter opens %+v", l) }
	var seen strings.Builder
	for a.Top() == r {
		before := screentest.Seen(a)
		seen.WriteString(before)
		screentest.Press(a, "enter")
		if screentest.Seen(a) == before || r.turn().scored || len(r.turns) > 16 {
			t.Fatalf("enter stalls, scores or never ends:\n%s", screentest.Seen(a))
		}
	}
	if !strings.Contains(seen.String(), "middle") || !strings.Contains(seen.String(), "last") {
		t.Error("a part of the long answer never shows")
	}
	screentest.WantSeen(t, a, "No question was scored", "not scored")
}

func TestScore_enterSaysThatItIsMissing(t *testing.T) {
	a := start("enter", "3", "enter", "enter")
	screentest.WantSeen(t, a, "Not scored yet")
	if a.Progress.Card("Q1") != (progress.CardResult{}) {
		t.Errorf("stored %+v", a.Progress.Card("Q1"))
	}
	screentest.Click(t, a, "[3]")
	if !a.Progress.Card("Q1").Practised {
		t.Errorf("a late score does not count:\n%s", screentest.Seen(a))
	}
}

func TestCard_takesFivePresses(t *testing.T) {
	for _, lang := range []i18n.Lang{i18n.English, i18n.Chinese} {
		a := screentest.NewApp(extras.Content(nil), 80, 24)
		a.Lang = lang
		Open(a)
		m := a.Top().(*menu)
		for i, c := range m.cards {
			r, presses := newRound(m, []int{i, i}), 0
			for a.Push(r); r.at == 0; presses++ {
				if r.turn().passage().kind == points && r.sheet().below() == 0 {
					screentest.Press(a, "4")
				} else {
					screentest.Press(a, "enter")
				}
			}
			if presses > 5 {
				t.Errorf("%s takes %d presses in %s", c.ID, presses, lang)
			}
		}
	}
}

func TestState_mergedCards(t *testing.T) {
	a := screentest.NewApp(extras.Content(nil), 80, 24)
	a.Progress.SetCard("del", progress.CardResult{Practised: true})
	a.Progress.SetCard("code-renew", progress.CardResult{Practised: true})
	a.Progress.SetCard("renewal", progress.CardResult{Again: true})
	Open(a)
	screentest.WantSeen(t, a, " 1 of ")
	screentest.Press(a, "j", "j", "enter")
	wantRest(t, a, "code-renew")
	screentest.WantSeen(t, a, " 2 of ")
}
