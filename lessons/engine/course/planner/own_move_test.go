package planner

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/agenda"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/route"
)

// The steps of the variants of a puzzle about one seat.
var seatSteps = map[string]string{
	"bug":    "read seats; acquire; take seats; release",
	"good":   "acquire; read seats; take seats; release",
	"best":   "try; read seats; take seats; release",
	"wrong":  "acquire; read seats; release; take seats",
	"worse":  "read seats; take seats",
	"locked": "acquire; read seats; take seats; release",
	"tried":  "try; read seats; take seats; release",
	"move":   "acquire; read seats; take seats; release",
}

// buildSeats builds a plan beside seats.scn, which has the named variants after the bug.
func buildSeats(t *testing.T, plan string, variants ...string) (*agenda.Training, error) {
	t.Helper()
	file := "resource seats=1 min=0\npuzzle goal no-oversell\npuzzle moves: order\n"
	for _, name := range append([]string{"bug"}, variants...) {
		file += fmt.Sprintf("variant %s\nclient Buyer[2] when variant=%[1]s: %s\n", name, seatSteps[name])
	}
	dir := t.TempDir()
	for name, text := range map[string]string{"plan.txt": plan, "seats.scn": file} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return Build(t.Context(), filepath.Join(dir, "plan.txt"), i18n.English)
}

// slideNamesOf names each slide of a duel by its kind, and by its patch's letter or its run's result.
func slideNamesOf(d *agenda.Duel) string {
	var all []string
	for _, s := range d.Slides {
		name := string(s.Kind)
		switch s.Kind {
		case agenda.KindChange, route.KindVerdict:
			name += " " + agenda.Letter(s.Patch)
		case route.KindWhy:
			name = map[bool]string{true: "breaks", false: "holds"}[d.Activities.Rounds[s.Round].Positions[0].Breaks]
		}
		if len(all) == 0 || all[len(all)-1] != name { // a run may have several stops
			all = append(all, name)
		}
	}
	return strings.Join(all, ", ")
}

func TestBuild_ownMove(t *testing.T) {
	for variants, want := range map[string]struct{ slides, right string }{
		"":      {"", ""},
		"good":  {", change a, mend, verdict b, verdict a, holds", "a"},
		"wrong": {", change a, mend, verdict a, breaks, verdict b", "b"},
		"good wrong best worse": {", change a, change b, change c, change d, mend, " +
			"verdict b, breaks, verdict d, breaks, verdict e, verdict c, holds, verdict a, holds", "ac"},
	} {
		s, err := buildSeats(t, "9 min seats.scn move", strings.Fields(variants)...)
		if err != nil {
			t.Fatal(err)
		}
		d, right := s.Parts[0].Duel, ""
		for i, o := range d.Options {
			next, back := d.AfterChoice(o.Last)
			if o.Right {
				right += agenda.Letter(i)
			}
			if _, isName := seatSteps[o.Label.En]; isName || (next == d.Vote) == o.Right {
				t.Errorf("%q: the option %q leads to the slides %d and %d", variants, o.Label.En, next, back)
			}
		}
		if got := slideNamesOf(d); got != "puzzle, breaks"+want.slides || right != want.right {
			t.Errorf("%q has the slides %q, and the right options %q", variants, got, right)
		}
	}
}

func TestBuild_ownMoveLabels(t *testing.T) {
	for variants, want := range map[string]string{
		"locked tried":       "locked, tried, none",
		"locked tried wrong": "Change a, Change b, Change c, none",
	} {
		s, err := buildSeats(t, "9 min seats.scn Move\n>> [c] Our note.", strings.Fields(variants)...)
		if err != nil {
			t.Fatal(err)
		}
		p := s.Parts[0]
		var labels []string
		for _, o := range p.Duel.Options {
			labels = append(labels, o.Label.En)
		}
		if got := strings.Join(labels, ", "); got != want {
			t.Errorf("the options are %q, want %q", got, want)
		}
		if notes := p.NotesAt(p.Duel.Options[2].Last, false); notes != "Our note." {
			t.Errorf("the third option has the notes %q", notes)
		}
	}
}

func TestTelltale(t *testing.T) {
	for name, want := range map[string]bool{
		"fix": true, "the-fix": true, "Fix2": true, "no-good": true, "hotfix": true,
		"for-update": false, "prefix": false, "token": false,
	} {
		if telltale.MatchString(name) != want {
			t.Errorf("%s: want %t", name, want)
		}
	}
}

func TestBuild_puzzleNamesFirstVariant(t *testing.T) {
	s, err := buildSeats(t, "4 min puzzle seats.scn bug", "wrong")
	if err != nil {
		t.Fatal(err)
	}
	if got := s.Parts[0].Puzzle.Boards[0].Label.En; got != "bug" {
		t.Errorf("got the board %q", got)
	}
}

func TestBuild_variantNamedMove(t *testing.T) {
	s, err := buildSeats(t, "9 min seats.scn move", "move")
	if err != nil {
		t.Fatal(err)
	}
	if p := s.Parts[0]; p.Duel != nil || len(p.Runs) != 1 || p.Runs[0].Variant.Name != "move" {
		t.Errorf("got the duel %v and %d runs", p.Duel, len(p.Runs))
	}
}

func TestBuild_ownMoveMistakes(t *testing.T) {
	if _, err := buildText(t, "9 min payout.scn move"); err == nil || !strings.Contains(err.Error(), "puzzle goal RULE") {
		t.Errorf("a file without a puzzle: %v", err)
	}
	if _, err := buildSeats(t, "9 min seats.scn move bug?"); err == nil || !strings.Contains(err.Error(), `remove each "?"`) {
		t.Errorf("a second vote: %v", err)
	}
}
