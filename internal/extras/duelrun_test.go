package extras_test

import (
	"slices"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/internal/dev/sweep"
	"github.com/lockstep-sim/lockstep/internal/extras"
	"github.com/lockstep-sim/lockstep/lessons/engine/syllabus"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
)

func TestLab_changesADuelsOwnRun(t *testing.T) {
	lib, ctx := extras.Content(nil), t.Context()
	for _, id := range sweep.Sample(syllabus.Path()) {
		m, err := lib.Activities(ctx, id)
		if err != nil {
			t.Fatal(err)
		}
		if m == nil {
			continue
		}
		for name, round := range m.Rounds {
			wrongPatch := func(p catalog.Patch) bool { return !p.Right && slices.Contains(p.Rounds, name) }
			if m.Puzzle != nil && slices.ContainsFunc(m.Patches, wrongPatch) {
				continue // only slides show it
			}
			setup := catalog.Setup{Lesson: id, Variant: catalog.RunName(round.Name, round.Shown)}
			same, err := lib.Lab.Try(ctx, setup)
			if err != nil || same.Step != 0 || same.Recording != round.Positions[round.Shown].Recording {
				t.Fatalf("%+v is not the run of the duel: %+v, %v", setup, same, err)
			}
			if name != catalog.AttackPhase && name != catalog.WinRound {
				continue
			}
			offers, err := lib.Lab.Offers(ctx, setup, 2)
			if err != nil || len(offers) == 0 {
				t.Fatalf("%+v has no offers: %v", setup, err)
			}
			setup.Change = offers[0].Options[0].Change
			if _, err := lib.Lab.Try(ctx, setup); err != nil {
				t.Errorf("%+v: %v", setup, err)
			}
			if _, err := lib.Lab.Save(ctx, setup, t.TempDir(), ""); err != nil {
				t.Errorf("saving %+v: %v", setup, err)
			}
		}
	}
}

func TestLab_lockStuckAtTheEndOfADuel(t *testing.T) {
	for fault, want := range map[string]bool{"drop request of A EXPIRE": true, "drop reply of A EXPIRE": false} {
		change := catalog.Change{If: []string{fault}}
		setup := catalog.Setup{Lesson: "redis/01-setnx-expire-crash", Variant: "meet@0", Change: change}
		trial, err := extras.Content(nil).Lab.Try(t.Context(), setup)
		if err != nil {
			t.Fatal(err)
		}
		if trial.Breaks != want {
			t.Errorf("%s: %v", fault, trial.Effect)
		}
	}
}

func TestLab_firstOfferChangesWhatBreaks(t *testing.T) {
	lib, ctx := extras.Content(nil), t.Context()
	for _, run := range []string{"move@2", "move@6", "rematch@6"} {
		setup := catalog.Setup{Lesson: "redis/02-del-mis-delete", Variant: run}
		base, err := lib.Open(ctx, setup.Lesson, run)
		if err != nil {
			t.Fatal(err)
		}
		offers, err := lib.Lab.Offers(ctx, setup, base.Trace.StepBefore(int64(302*time.Millisecond)))
		if err != nil {
			t.Fatal(err)
		}
		setup.Change = offers[0].Options[offers[0].Default].Change
		trial, err := lib.Lab.Try(ctx, setup)
		if err != nil {
			t.Fatal(err)
		}
		if slices.Equal(trial.Recording.Trace.Broken(), base.Trace.Broken()) {
			t.Errorf("%+v: %v", setup, trial.Effect)
		}
	}
}

func TestOpen_unknownDuelRun(t *testing.T) {
	lib := extras.Content(nil)
	for _, name := range []string{"move@99", "move@-1", "nothing@0", "@"} {
		if _, err := lib.Open(t.Context(), syllabus.Path()[2], name); err == nil {
			t.Errorf("%s opens", name)
		}
	}
}
