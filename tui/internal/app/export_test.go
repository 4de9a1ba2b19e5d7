package app

import (
	"context"

	"github.com/charmbracelet/colorprofile"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/lessons/engine/view/layout"
	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// NewApp returns the program without colours.
func NewApp(ctx context.Context, lib *catalog.Content, opts Options) *screen.App {
	return New(ctx, lib, opts, looks.NoColor).App
}

// NewColoredApp is NewApp with 256 colours.
func NewColoredApp(ctx context.Context, lib *catalog.Content, opts Options) *screen.App {
	return New(ctx, lib, opts, Colors(opts, colorprofile.ANSI256)).App
}

// KnowSigns marks every sign as explained, so that none adds a sentence.
func KnowSigns(a *screen.App) {
	for _, m := range layout.Meanings {
		a.Progress.Learn(string(m.Kind))
	}
}
