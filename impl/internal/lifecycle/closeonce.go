package lifecycle

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// closeWait limits the wait for an earlier Close. Without a limit, a Close from a callback
// that the earlier one waits for would deadlock.
const closeWait = 10 * time.Second

// CloseOnce makes later calls of a Close method wait for the first, so that a process cannot
// exit while its locks are being released. The zero value is ready to use.
type CloseOnce struct {
	mu   sync.Mutex
	done clock.Event
}

// Do calls f the first time, and returns its error. Later calls return nil once f has
// returned, or lock.ErrUnknownOutcome if that takes too long.
func (c *CloseOnce) Do(clk clock.Clock, f func() error) error {
	c.mu.Lock()
	first := c.done == nil
	if first {
		c.done = clk.NewEvent()
	}
	c.mu.Unlock()
	if first {
		defer c.done.Set()
		return f()
	}
	if c.done.Wait(context.Background(), closeWait) != nil {
		return fmt.Errorf("close: %w: an earlier Close is still running after %v", lock.ErrUnknownOutcome, closeWait)
	}
	return nil
}
