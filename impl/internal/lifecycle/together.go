package lifecycle

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// Spawn runs f in the background. The event is set when f returns.
func Spawn(clk clock.Clock, f func()) clock.Event {
	done := clk.NewEvent()
	clk.Go(func() {
		defer done.Set()
		f()
	})
	return done
}

// Together calls f(0) to f(n-1) concurrently and waits for all of them. The wait has no
// limit, so f must set its own timeouts.
func Together(clk clock.Clock, n int, f func(i int)) {
	done := make([]clock.Event, n)
	for i := range done {
		done[i] = Spawn(clk, func() { f(i) })
	}
	for _, d := range done {
		_ = d.Wait(context.Background(), clock.NoLimit)
	}
}
