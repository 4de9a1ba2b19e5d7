package truth

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/duel"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/scene"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/timeline"
	"github.com/lockstep-sim/lockstep/scenarios"
	invariants "github.com/lockstep-sim/lockstep/sim/check"
	"github.com/lockstep-sim/lockstep/sim/schedule/puzzle"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// ownPuzzles names users' files, with a lease, a watchdog and SQL among them.
var ownPuzzles = []string{"after", "freeze-renew", "coupon", "deadlock"}

func TestSigns_agreeWithGames(t *testing.T) {
	for _, id := range sweep.Sample(duel.PuzzleIDs()) {
		t.Run(library.ShortID(id), func(t *testing.T) {
			t.Parallel()
			sc, err := scenarios.LoadFile("../../../lessons/" + id + "/puzzle.scn")
			if err != nil {
				t.Fatal(err)
			}
			checkGames(t, extras.Content(nil), id, sc.PuzzleSetting(script.PuzzleGoal))
		})
	}
	for _, name := range sweep.Sample(ownPuzzles) {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			sc, err := scenarios.LoadFile("../../../sim/schedule/testdata/files/" + name + ".scn")
			if err != nil {
				t.Fatal(err)
			}
			checkGames(t, extras.Content(sc), sc.ID, sc.PuzzleSetting(script.PuzzleGoal))
		})
	}
}

// checkGames checks each position of a shortest win and of some random games, on every board of a puzzle.
func checkGames(t *testing.T, lib *catalog.Content, id string, goal []string) {
	const presses = 16
	activities, err := lib.Activities(t.Context(), id)
	if err != nil {
		t.Fatal(err)
	}
	p, rng, games := activities.Puzzle, rand.New(rand.NewPCG(*seed, 0)), *workloads
	if sweep.Wanted() {
		games *= 10
	}
	for board := range p.Boards {
		seen := map[string]bool{}
		play := func(keys []byte) {
			g := puzzle.NewGame(p.Puzzle, board, "")
			for i := 0; ; i++ {
				if !seen[g.Played()] {
					seen[g.Played()] = true
					t.Run(fmt.Sprint(board, "-", g.Played()), func(t *testing.T) { checkPicture(t, goal, p, board, g) })
				}
				if i == len(keys) {
					return
				}
				g.Press(string(keys[i]))
			}
		}
		play([]byte(p.ShortestWin(board)))
		for range games {
			keys := make([]byte, presses)
			for i := range keys {
				keys[i] = p.Moves[rng.IntN(len(p.Moves))].Key[0]
			}
			play(keys)
		}
	}
}

// checkPicture checks that a game's picture agrees with its run and its board, and shows nothing that is still ahead.
func checkPicture(t *testing.T, goal []string, p *catalog.Puzzle, board int, g *puzzle.Game) {
	picture, err := p.Picture(t.Context(), board, g.Played())
	if err != nil {
		t.Fatal(err)
	}
	r := runOf(t, picture.Recording, timeline.New(picture.Trace))
	v, last := evidenceOf(r), len(r.Scene.Steps)-1
	for _, lie := range append(v.lies(signsOf(r.Scene)), v.wrongParaphrases(r)...) {
		t.Error(lie)
	}
	checkGoal(t, r, goal, g.Won())
	for _, c := range g.Clients() {
		lane := slices.IndexFunc(r.Scene.Lanes, func(l scene.Lane) bool { return l.Name.En == strings.TrimSpace(c.Name+" "+c.Alias) })
		if lane < 0 {
			t.Fatalf("%s has no lane", c.Name)
		}
		status := r.Scene.Lanes[lane].Status.At(last)
		if c.State == puzzle.Holds && status == scene.StatusWrong || c.State == puzzle.Mistaken && status == scene.StatusHolds {
			t.Errorf("the board says that %s %s, but the picture says %q", c.Name, puzzle.States[c.State].En, status)
		}
	}
	if end := r.Scene.Steps[last].At; end > picture.Now || picture.Plans != nil {
		t.Errorf("the moves end at %v ms, but the picture at %v ms, with the plans %v", picture.Now, end, picture.Plans)
	}
}

// checkGoal checks that a picture shows the goal's first rule as broken, and no other, exactly if its run breaks that.
// The game is won only if the same step breaks the other rules too, so such a picture need not be that of a win.
func checkGoal(t *testing.T, r Run, goal []string, won bool) {
	run := r.Recording.Trace
	if shown, broken := len(r.Scene.Violations) > 0, slices.Contains(run.Broken(), goal[0]); shown != broken {
		t.Errorf("the picture shows a broken rule: %t, but the run breaks %s: %t", shown, goal[0], broken)
	}
	for _, v := range r.Scene.Violations {
		if v.Invariant != goal[0] {
			t.Errorf("the picture shows that %s is broken, want only %s", v.Invariant, goal[0])
		}
	}
	reached := false
	for _, v := range run.Violations() {
		holds := func(rule string) bool { return !breaksAt(run, rule, v.Step) }
		reached = reached || v.Invariant == goal[0] && !slices.ContainsFunc(goal[1:], holds)
	}
	if reached != won {
		t.Errorf("one step breaks %v: %t, but the game is won: %t", goal, reached, won)
	}
}

// breaksAt reports whether a step breaks a rule about resources, which the run itself has not checked.
func breaksAt(run *trace.Trace, rule string, step int) bool {
	info, _ := invariants.Find(rule)
	header := run.Header()
	invariant, world, reason := info.New(invariants.Setup{}), header.Start(), trace.Fact{}
	for i := 1; i <= step; i++ {
		world.Apply(run.Event(i))
		reason = invariant.Check(&world, run.Event(i))
	}
	return reason.ID() != ""
}
