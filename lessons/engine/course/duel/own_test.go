package duel_test

import (
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/duel"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/schedule"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

const seats = `resource seats=1 min=0
variant early
variant locked
variant holds
variant tried
client Buyer[2] when variant=early: read seats; acquire; work 1s; take seats; release
client Buyer[2] when variant=locked: acquire; read seats; work 1s; take seats; release
client Buyer[2] when variant=holds: acquire; read seats; release; take seats
client Buyer[2] when variant=tried: try; read seats; take seats; release
puzzle goal no-oversell
puzzle moves: order
`

func openOwn(t *testing.T, text string) (*duel.Own, *catalog.Activities) {
	t.Helper()
	sc, err := script.Parse("own.scn", []byte(text))
	if err != nil {
		t.Fatal(err)
	}
	solution, err := schedule.Solver{}.Solve(t.Context(), sc)
	if err != nil {
		t.Fatal(err)
	}
	own := duel.NewOwn(sc, solution)
	m, err := own.Activities(t.Context(), map[i18n.Lang]catalog.Explanations{})
	if err != nil {
		t.Fatal(err)
	}
	return own, m
}

func TestOwn_patches(t *testing.T) {
	own, m := openOwn(t, seats)
	for _, p := range m.Patches {
		round := m.Rounds[p.LastRound()]
		at := round.Positions[0]
		if len(at.Stops) != 1 || at.Breaks == p.Right || catalog.ShowsFix(round.Name) != p.Right {
			t.Errorf("%s: stops %v, breaks %t, right %t", round.Name, at.Stops, at.Breaks, p.Right)
		}
		run := at.Recording.Trace
		if p.Right && slices.ContainsFunc(run.At(run.Len()).Actors, func(a trace.ActorView) bool { return a.Unfinished() }) {
			t.Errorf("%s ends before its clients do", round.Name)
		}
		if _, err := own.Scenario(t.Context(), round.Name); err != nil {
			t.Error(err)
		}
	}
	var lines []string
	for _, l := range m.Patches[0].Lines {
		lines = append(lines, l.Sign+l.Text)
	}
	if got, want := strings.Join(lines, "; "), "-read seats; acquire; +read seats; work"; got != want {
		t.Errorf("the moved step reads %q, want %q", got, want)
	}
}

// saidAtStop returns the narration of a round's one stop.
func saidAtStop(t *testing.T, r *catalog.Round, lang i18n.Lang) string {
	t.Helper()
	if len(r.Positions[0].Stops) != 1 {
		t.Fatalf("%s has the stops %v, want one", r.Name, r.Positions[0].Stops)
	}
	return r.Positions[0].Recording.Texts[lang].Narration["stop-1"].Body
}

func TestOwn_cause(t *testing.T) {
	_, m := openOwn(t, seats)
	swapped := strings.NewReplacer("a", "b", "b", "a").Replace(m.Puzzle.ShortestWin(0))
	own, err := m.Puzzle.Timeline(t.Context(), swapped)
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ got, want string }{
		{saidAtStop(t, m.Rounds[catalog.WinRound], i18n.English), "This step breaks the rule `no-oversell`. B read before " +
			"it had the lock. B read `seats` as `1`. Then A changed that to `0`, and B went on with the old value."},
		{saidAtStop(t, own, i18n.English), "A read before it had the lock."},
		{saidAtStop(t, own, i18n.Chinese), "A 读到 `seats` 是 `1`。之后 B 把它改成了 `0`，而 A 仍按旧值继续执行。"},
		{saidAtStop(t, m.Rounds[m.Patches[1].LastRound()], i18n.English), "unlocked before its write"},
		{m.Puzzle.Boards[2].Verdict.En, "unlocked before its write"},
		{m.Puzzle.Boards[1].Verdict.En, "Under the old attack: "},
		{m.Puzzle.Rules.En, "The lock is in Redis, with a lease of 30s and a watchdog."},
		{own.Label.En, "early: A is Buyer1, B is Buyer2"},
		{m.Puzzle.Sign.En, "must not fall below its minimum; for `seats`, that is 0."},
	} {
		if !strings.Contains(c.got, c.want) {
			t.Errorf("got %q, want %q in it", c.got, c.want)
		}
	}
}

func TestOwn_rowWithoutKey(t *testing.T) {
	_, m := openOwn(t, `store postgres
sql CREATE TABLE payouts (order_id INT, cents INT)
rule once <= 1: SELECT count(*) FROM payouts WHERE order_id = 7
variant bug
client W[2]: n = SELECT count(*) FROM payouts; if n = 0 INSERT INTO payouts VALUES (7, 500)
puzzle goal once
puzzle moves: order
`)
	b := m.Puzzle.Boards[0]
	items := b.StoresAt(b.Positions[slices.Index(b.ToWin, 0)])[0].Items
	row := i18n.Same("payouts: (order_id, cents) = (7, 500)")
	if want := []i18n.Text{i18n.Same("once = 2"), row, row}; !slices.Equal(items, want) {
		t.Errorf("the board shows %v, want %v", items, want)
	}
	if want := "the number of rows in `payouts` with `order_id = 7` must be at most 1"; !strings.Contains(m.Puzzle.Sign.En, want) {
		t.Errorf("the sign is %q, want %q in it", m.Puzzle.Sign.En, want)
	}
}

func TestOwn_eachBoardHasItsRules(t *testing.T) {
	_, m := openOwn(t, `store mysql
sql CREATE TABLE payouts (pod INT)
rule once <= 1: SELECT count(*) FROM payouts
variant bug
variant fix isolation=read-committed
client W[2] when variant=bug: n = SELECT count(*) FROM payouts; if n = 0 INSERT INTO payouts VALUES ($i)
client W[2] when variant=fix: n = SELECT count(*) FROM payouts; if n < 1 INSERT INTO payouts VALUES ($i)
puzzle goal once
puzzle moves: order
`)
	for i, want := range []string{"MySQL, at REPEATABLE READ.", "MySQL, at READ COMMITTED."} {
		got := m.Puzzle.Boards[i].Rules.En
		if !strings.Contains(got, want) {
			t.Errorf("got %q, want %q in it", got, want)
		}
	}
	want := catalog.CodeLine{Sign: "+", Text: "if n < 1 INSERT INTO payouts VALUES ($i)"}
	if !slices.Contains(m.Patches[0].Lines, want) {
		t.Errorf("the patch has the lines %v, want %v once for both clients", m.Patches[0].Lines, want)
	}
}
