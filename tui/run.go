package tui

import (
	"context"

	"github.com/lockstep-sim/lockstep/lessons/engine/view/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/app"
)

// Options say how the interface starts: its language and colours, the lesson to open, and the progress file.
type Options = app.Options

// Run shows the interface until the user quits, ctx ends, or the process receives
// SIGINT, SIGTERM or SIGHUP. It restores the terminal on return, while the process is
// suspended (ctrl+z, SIGTSTP), and before SIGQUIT dumps the stacks.
//
// Run returns nil if the user quits and the cause of ctx if that ends; an ended ctx
// shows nothing. A signal gives an error that names it and matches [context.Canceled].
// An unusable terminal is an error too.
//
// Suspending the process undoes other os/signal registrations for the terminating
// signals: from then on only Run receives them, until it returns.
//
// Run honours NO_COLOR and terminals without colour. If COLORFGBG is set, it picks
// colours that suit the background.
func Run(ctx context.Context, lib *catalog.Content, opts Options) error {
	return app.Run(ctx, lib, opts)
}
