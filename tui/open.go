package tui

import (
	"github.com/lockstep-sim/lockstep/internal/model/catalog"
	"github.com/lockstep-sim/lockstep/tui/internal/player"
	"github.com/lockstep-sim/lockstep/tui/internal/screen"
)

// openPlayer pushes a player at the moment that a link names.
func openPlayer(app *screen.App, loader *player.Loader, link catalog.Link) {
	app.Push(player.New(app, loader, link))
}
