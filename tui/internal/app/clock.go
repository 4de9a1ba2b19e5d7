package app

import (
	"context"
	"time"

	tea "charm.land/bubbletea/v2"
)

// redraw is a message that changes nothing, after which the screen is drawn as after any other.
type redraw struct{}

// keepClocks redraws the screen now and then until ctx ends, so that a clock that shows minutes
// needs no timer of its own.
func keepClocks(ctx context.Context, program *tea.Program) {
	ticker := time.NewTicker(10 * time.Second)
	defer ticker.Stop()
	for {
		select {
		case <-ticker.C:
			program.Send(redraw{})
		case <-ctx.Done():
			return
		}
	}
}
