package engine

import (
	"context"
	"errors"
	"net"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// retryPause follows a failed request, or an index that went backwards.
const retryPause = 100 * time.Millisecond

// waiting reports that the call has to wait, and returns the context to wait with.
func (c *call) waiting() context.Context {
	c.ctx = c.base.Waiting()
	return c.ctx
}

// waitForFree returns the free keys as soon as there are any. TryAcquire reads once.
func (c *call) waitForFree() ([]KeyVersion, error) {
	var since uint64
	began := c.clk.Now()
	for {
		free, next, err := c.readFree(since)
		switch {
		case err != nil:
			since, err = 0, c.backOff(err, c.mayBeStarting(err, began))
		case len(free) > 0:
			return free, nil
		case !c.waits:
			err = lock.ErrHeld
		default:
			c.held()
			ctx := c.waiting()
			since = next
			if since == 0 {
				err = c.clk.Sleep(ctx, retryPause)
			}
		}
		if err != nil {
			return nil, err
		}
	}
}

// mayBeStarting reports whether a server that has never answered is still within the one TTL that it gets to come up.
func (c *call) mayBeStarting(err error, began time.Time) bool {
	_, unknownHost := errors.AsType[*net.DNSError](err)
	return !unknownHost && c.clk.Now().Sub(began) <= c.cfg.TTL
}

// backOff pauses before a retry, or returns err if the call gives up. It retries on a server
// that has never answered only if mayBeStarting is true.
func (c *call) backOff(err error, mayBeStarting bool) error {
	if !c.waitsThrough(err, mayBeStarting) {
		return err
	}
	ctx := c.waiting()
	c.outage(err)
	return c.clk.Sleep(ctx, retryPause)
}

// waitsThrough reports whether the call retries after err.
func (c *call) waitsThrough(err error, mayBeStarting bool) bool {
	known := c.reached.Load() || errors.Is(err, errBusy)
	return c.waits && c.ctx.Err() == nil && !isFinal(err) && (known || mayBeStarting)
}

// readFree sends one query for the free keys. It blocks unless since is 0.
func (c *call) readFree(since uint64) ([]KeyVersion, uint64, error) {
	if err := c.freeUnsettled(); err != nil {
		return nil, 0, err
	}
	q := Query{Owner: c.owner, Since: since, Wait: c.cfg.Wait}
	limit := lifecycle.RequestTimeout(c.cfg.RequestTimeout, c.cfg.TTL)
	if since > 0 {
		// The server adds up to a sixteenth to the time that it waits.
		limit += q.Wait + q.Wait/16
	}
	ctx, cancel := c.clk.WithTimeout(c.ctx, limit)
	defer cancel()
	free, next, err := c.target.Free(ctx, c.backend, q)
	if err == nil {
		c.readAt = next
		c.reached.Store(true)
		c.base.Answered()
	}
	return free, next, err
}

// freeUnsettled frees a key that the call took just before an outage. The call would
// otherwise wait for its own abandoned session to expire.
func (c *call) freeUnsettled() error {
	h := c.unsettled
	if h == nil {
		return nil
	}
	taken, err := h.tookKey(c.ctx)
	if taken {
		err = h.undo(c.ctx)
	}
	if err != nil {
		return err
	}
	if h.session.grant.Err() != nil {
		c.destroy(c.ctx, h.session)
	}
	c.unsettled = nil
	return nil
}
