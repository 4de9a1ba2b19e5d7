package cli

import (
	"context"
	"errors"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/web/runpage"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
)

// coreAlone returns extras that add nothing. The flags --if and --set are then missing, so no run has a change.
func coreAlone() Extras {
	return Extras{
		Commands: func(*App, map[string]*cobra.Command) []*cobra.Command { return nil },
		Content: func(lib *library.Library) *catalog.Content {
			return &catalog.Content{Library: lib, NoExercises: true}
		},
		Session:   func(runpage.Source) func() (string, error) { return func() (string, error) { return "", nil } },
		IsChinese: func(string) bool { return false },
		AddDriver: func(*App, *cobra.Command) Driver { return nil },
		Message:   func(err error, lang i18n.Lang) (string, string) { return i18n.Message(err, lang), "" },
		Scenarios: ExtraScenarios{
			Incidents:    func() []string { return nil },
			Resolve:      func(string) (string, error) { return "", nil },
			Open:         func(string) (*script.Scenario, error) { return nil, nil },
			Recorded:     func(string, *MomentFlags) (*Subject, error) { return nil, nil },
			Puzzle:       func(string, i18n.Lang) (*script.Scenario, error) { return nil, nil },
			Source:       func(string, i18n.Lang) string { return "" },
			Introduction: func(string, i18n.Lang) string { return "" },
			CheckServer:  func(context.Context, string) error { return nil },
		},
		WhatIf: WhatIf{
			Check: func(sc *script.Scenario, variant string, _ catalog.Change) error {
				return runner.Settings{Scenario: sc, Variant: variant}.Check()
			},
			CheckRound: func(ctx context.Context, lib *library.Library, s catalog.Setup) error {
				_, err := lib.Open(ctx, s.Lesson, s.Variant)
				return err
			},
			Run: func(ctx context.Context, s runner.Settings, _ catalog.Change, _ func(any)) (*runner.Result, error) {
				return s.RunStrict(ctx)
			},
			SwapsLock:   func(context.Context, *script.Scenario, string, catalog.Change) bool { return false },
			ErrRecorded: errors.ErrUnsupported,
		},
	}
}
