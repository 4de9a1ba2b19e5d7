package lifecycle

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// Together calls f(0) to f(n-1) concurrently and waits for all of them. The wait has no
// limit, so f must set its own timeouts.
func Together(clk clock.Clock, n int, f func(i int)) {
	done := make([]clock.Event, n)
	for i := range done {
		done[i] = clk.NewEvent()
		clk.Go(func() {
			defer done[i].Set()
			f(i)
		})
	}
	for _, d := range done {
		_ = d.Wait(context.Background(), clock.NoLimit)
	}
}
