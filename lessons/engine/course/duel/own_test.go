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
	if got, want := strings.Join(lines, "; "), "-read seats; acquire; +read seats; work 1s"; got != want {
		t.Errorf("the moved step reads %q, want %q", got, want)
	}
}
