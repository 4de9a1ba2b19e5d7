package tui

import (
	"context"

	"github.com/lockstep-sim/lockstep/tui/internal/looks"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// NewApp returns the program without colours. Tests with the real lessons need it
// because their library imports this package.
func NewApp(ctx context.Context, lib Library, opts Options) *screen.App {
	return newApp(ctx, lib, opts, looks.NoColor).App
}
