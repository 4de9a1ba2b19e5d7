package cli

import (
	"context"
	"errors"

	"github.com/lockstep-sim/lockstep/internal/web/runpage"
	"github.com/lockstep-sim/lockstep/tui"
)

// ShowSession opens the terminal interface on a source's library, and then prints what the extras have to say.
func (a *App) ShowSession(ctx context.Context, src runpage.Source, opts tui.Options) error {
	end := added.Session(src)
	opts.Trainer, opts.Interviewer = sessionTrainings{}, sessionInterviewer{}
	shown := a.show(ctx, src.Library, opts)
	text, err := end()
	if err := errors.Join(shown, err); err != nil || text == "" {
		return err
	}
	return a.Printf("%s", text)
}
