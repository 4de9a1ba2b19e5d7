package cli

import (
	"context"
	"regexp"

	"github.com/spf13/cobra"

	"github.com/lockstep-sim/lockstep/base/i18n"
	"github.com/lockstep-sim/lockstep/internal/web/runpage"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/library"
	"github.com/lockstep-sim/lockstep/lessons/engine/course/planner"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/sim/runner"
	"github.com/lockstep-sim/lockstep/sim/script"
	"github.com/lockstep-sim/lockstep/tui"
)

// Extras is what the extras add to the program. Every field must be set.
type Extras struct {
	// Commands returns further commands, and may add flags to those of the core, which are keyed by name.
	Commands func(a *App, core map[string]*cobra.Command) []*cobra.Command
	// Content completes a new library, and returns what the views can show of it.
	Content func(*library.Library) *catalog.Content
	// Session adds to the content of a terminal session. Call end afterwards; it returns a text to print.
	Session func(runpage.Source) (end func() (string, error))
	// IsChinese reports whether a query asks for an answer in Chinese.
	IsChinese func(query string) bool
	// AddDriver lets a command take "-- COMMAND". It may return nil.
	AddDriver func(*App, *cobra.Command) Driver
	// Message returns the text of an error and, apart from it, any output of a driver that the error quotes.
	Message func(error, i18n.Lang) (message, output string)

	Scenarios ExtraScenarios
	WhatIf    WhatIf
}

// ExtraScenarios are the built-in scenarios besides the lessons. For any other name or ID, a function returns
// zero values unless it says otherwise.
type ExtraScenarios struct {
	// Incidents returns the IDs of the incidents.
	Incidents func() []string
	// Resolve expands the beginning of an incident's ID. It fails if the name is meant as one, but fits none.
	Resolve func(name string) (string, error)
	// Open returns the scenario of a run of the matrix or of a real library.
	Open func(name string) (*script.Scenario, error)
	// Recorded returns the shipped runs of a real library, and checks the flags against them.
	Recorded func(name string, m *MomentFlags) (*Subject, error)
	// Puzzle returns an incident with its puzzle lines.
	Puzzle func(id string, lang i18n.Lang) (*script.Scenario, error)
	// Source returns an incident's file.
	Source func(id string, lang i18n.Lang) string
	// Introduction returns the Markdown that precedes a run of the matrix.
	Introduction func(id string, lang i18n.Lang) string
	// CheckServer fails if an incident needs a real database, and ctx has none.
	CheckServer func(ctx context.Context, id string) error
	// Translate is [transcript.Options.Translate]. It may be nil.
	Translate func(id, text string, lang i18n.Lang) string
	// ForPlans finds the incidents that a plan names. It may be nil.
	ForPlans planner.IncidentFinder
}

// WhatIf checks and makes the runs that --if and --set change.
type WhatIf struct {
	// Check checks a variant and its change without a run.
	Check func(sc *script.Scenario, variant string, change catalog.Change) error
	// CheckRound checks a run of a duel or a puzzle, and its change.
	CheckRound func(context.Context, *library.Library, catalog.Setup) error
	// Run makes a run. The settings already have the change's parameters, but not its faults.
	Run func(ctx context.Context, s runner.Settings, change catalog.Change, notice func(any)) (*runner.Result, error)
	// SwapsLock reports whether the change makes the production lock run in the place of a plain one.
	SwapsLock func(ctx context.Context, sc *script.Scenario, variant string, change catalog.Change) bool
	// ErrRecorded refuses a change to a recorded run.
	ErrRecorded error
}

// Driver is the lock behind "-- COMMAND".
type Driver interface {
	// Given reports whether the command line names a driver. The other methods need one.
	Given() bool
	// Run returns at least one run of a scenario on the driver's lock.
	Run(ctx context.Context, name string, r RunRequest) (*script.Scenario, []*runner.Result, error)
	// Play opens one such run in the player.
	Play(ctx context.Context, name string, r RunRequest, opts tui.Options) error
}

var (
	added     = coreAlone()
	hasExtras bool
)

// Register adds the extras to the program. Call it once, from an init function.
func Register(e Extras) { added, hasExtras = e, true }

// withExtras matches the part of a help text or a message that is about an extra.
var withExtras = regexp.MustCompile(`(?s)\{\{(.*?)\}\}`)

// forThisProgram keeps each {{part}} of a text if the program has the extras, and otherwise drops it.
func forThisProgram(text string) string {
	if hasExtras {
		return withExtras.ReplaceAllString(text, "$1")
	}
	return withExtras.ReplaceAllString(text, "")
}

// builtIn returns what the views can show without a user's file.
func builtIn() *catalog.Content { return added.Content(library.New(nil)) }

// builtInScenario returns the scenario of a lesson, an incident or a run of the board, by its full ID.
func builtInScenario(id string) (*script.Scenario, error) {
	lib := library.New(nil)
	added.Content(lib)
	return lib.Scenario(id)
}
