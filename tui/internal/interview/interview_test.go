package interview

import (
	"flag"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"

	tea "github.com/charmbracelet/bubbletea"

	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
	"github.com/lockstep-sim/lockstep/tui/internal/screentest"
)

var update = flag.Bool("update", false, "rewrite the golden screens in testdata")

func start(keys ...string) *screen.App {
	a := screentest.NewApp(&screentest.Course{}, 80, 24)
	a.Open = func(catalog.Link) {}
	Open(a)
	screentest.Press(a, keys...)
	return a
}

// wantRest answers the round's remaining questions and compares their IDs.
func wantRest(t *testing.T, a *screen.App, want string) {
	t.Helper()
	var ids []string
	for r := a.Top().(*round); a.Top() == r; screentest.Press(a, "enter", "tab") {
		ids = append(ids, r.card().ID)
	}
	if got := strings.Join(ids, " "); got != want {
		t.Errorf("asked %s, want %s", got, want)
	}
}

func TestDraw_golden(t *testing.T) {
	a := start("enter", "a", "tab")
	screentest.Gallery(t, a, "question", *update)
	screentest.Press(a, "enter", " ", "j", " ", " ", "j", " ", "j", "j", "enter", "k")
	screentest.Gallery(t, a, "card", *update)
	screentest.Press(a, "esc")
	screentest.Gallery(t, a, "menu", *update)
}

func TestPostpone_afterFiveAndNextTime(t *testing.T) {
	a := start("enter", "tab", "a", "shift+tab", "a")
	wantRest(t, a, "Q3 Q4 Q5 Q6 Q7 Q2 Q8")
	screentest.Press(a, "enter")
	wantRest(t, a, "Q2 Q1 Q3 Q4 Q5 Q6 Q7 Q8")
	screentest.Press(a, "j", "enter")
	screentest.WantSeen(t, a, "Nothing to see again")
}

func TestDecks_subjectAndLevel(t *testing.T) {
	a := start("G", "enter")
	wantRest(t, a, "Q3 Q4 Q7 Q8")
	screentest.Click(t, a, "Databases")
	screentest.Click(t, a, "Databases")
	wantRest(t, a, "Q5 Q6 Q7 Q8")
}

func TestSpace_opensRuns(t *testing.T) {
	a := start("enter", "enter")
	var got []catalog.Link
	a.Open = func(l catalog.Link) { got = append(got, l) }
	screentest.Click(t, a, "And a pause?")
	screentest.WantSeen(t, a, "Use a token.")
	screentest.Press(a, " ", "j", " ")
	want := []catalog.Link{
		{Lesson: "redis/15-long-pause"},
		{Lesson: "redis/02-del-mis-delete", Variant: "del-unlock", At: "a-wakes", Before: true},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("opened %+v, want %+v", got, want)
	}
}

func TestKeys_choiceStaysInView(t *testing.T) {
	a, random := start(), rand.New(rand.NewPCG(1, 2))
	for range 2000 {
		keys := a.Top().Keys()
		screentest.Press(a, keys[random.IntN(len(keys))].Names[0])
		screentest.Resize(a, 40+random.IntN(45), 12+random.IntN(14))
		screentest.MouseAt(a, 5, random.IntN(60), tea.MouseButtonLeft)
		if r, ok := a.Top().(*round); !ok || r.turn().revealed {
			screentest.WantSeen(t, a, "▸")
		}
	}
}

func TestKeys_lastEntry(t *testing.T) {
	a, opened := start("enter", "enter", "G"), false
	a.Open = func(catalog.Link) { opened = true }
	if screentest.Press(a, " "); !opened {
		t.Errorf("G and space do not open the run:\n%s", screentest.Seen(a))
	}
}

func TestEnter_neverStalls(t *testing.T) {
	a := start("enter")
	a.Open = func(l catalog.Link) { t.Errorf("enter opens %+v", l) }
	for r := a.Top().(*round); a.Top() == r; {
		before := screentest.Seen(a)
		if screentest.Press(a, "enter"); screentest.Seen(a) == before || r.turn().marked[0] {
			t.Fatalf("enter stalls or ticks:\n%s", screentest.Seen(a))
		}
	}
}
