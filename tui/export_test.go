package tui

import (
	"context"

	"github.com/muesli/termenv"

	"github.com/lockstep-sim/lockstep/internal/model/layout"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// NewApp returns the program without colours. Tests with the real lessons need it
// because their library imports this package.
func NewApp(ctx context.Context, lib Library, opts Options) *screen.App {
	return newApp(ctx, lib, opts, looks.NoColor).App
}

// NewColoredApp is NewApp with 256 colours.
func NewColoredApp(ctx context.Context, lib Library, opts Options) *screen.App {
	return newApp(ctx, lib, opts, opts.colors(termenv.ANSI256)).App
}

// KnowSigns marks every sign as explained, so that none adds a sentence.
func KnowSigns(a *screen.App) {
	for _, m := range layout.Meanings {
		a.Progress.Learn(string(m.Kind))
	}
}
