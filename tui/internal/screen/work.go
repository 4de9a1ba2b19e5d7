package screen

import (
	"context"

	tea "charm.land/bubbletea/v2"
)

// result brings the outcome of background work back to the goroutine of the screens.
type result struct{ deliver func() }

// Go runs work in the background, where it must not touch a screen. The function that it
// returns may: it is called whichever screen is shown by then, unless cancel was called.
func (a *App) Go(work func(context.Context) (then func())) (cancel func()) {
	ctx, cancel := context.WithCancel(a.Context)
	a.Start(func() tea.Msg {
		then := work(ctx)
		return result{func() {
			defer cancel()
			if ctx.Err() == nil {
				then()
			}
		}}
	})
	return cancel
}
