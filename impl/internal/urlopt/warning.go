package urlopt

import (
	"context"
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Warning reports a URL that works, but probably not as its author meant.
type Warning struct {
	// Err is nil if there is nothing to report.
	Err       error
	delivered atomic.Bool
}

// Deliver sends the warning to the observer in opts, unless an earlier call has had it.
func (w *Warning) Deliver(ctx context.Context, key string, opts []lock.Option) {
	if w == nil || w.Err == nil || w.delivered.Load() {
		return
	}
	if o := lock.NewRequest(opts...).Observer; o != nil && !w.delivered.Swap(true) {
		o.Observe(ctx, lock.Event{Kind: lock.EventWarning, Key: key, Err: w.Err})
	}
}
