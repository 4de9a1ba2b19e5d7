package commands

import (
	"cmp"
	"context"

	"github.com/lockstep-sim/lockstep/internal/cli"
	"github.com/lockstep-sim/lockstep/internal/extras/whatif"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// whatIf serves the flags --if and --set.
var whatIf = cli.WhatIf{
	Check: func(sc *script.Scenario, variant string, change catalog.Change) error {
		_, err := whatif.New(sc, variant, change)
		return err
	},
	CheckRound: func(ctx context.Context, lib *library.Library, s catalog.Setup) error {
		_, err := whatif.NewLab(lib).Experiment(ctx, s)
		return err
	},
	Run: runChanged,
	SwapsLock: func(ctx context.Context, sc *script.Scenario, variant string, change catalog.Change) bool {
		x, err := whatif.Open(ctx, sc, variant, change)
		return err == nil && !x.Notice().IsZero()
	},
	ErrRecorded: whatif.ErrRecorded,
}

func runChanged(ctx context.Context, s runner.Settings, change catalog.Change, notice func(any)) (*runner.Result, error) {
	x, err := whatif.Open(ctx, s.Scenario, s.Variant, change)
	if err != nil {
		return nil, err
	}
	if text := x.Notice(); !text.IsZero() {
		notice("variant " + cmp.Or(s.Variant, s.Scenario.Variants[0].Name.Text) + ": " + text.En)
	} else if len(change.If) == 0 { // then every fault of the file has to reach its place
		return s.RunStrict(ctx)
	}
	return x.WithSeed(s.Seed).Run(ctx)
}
