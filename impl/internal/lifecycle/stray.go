package lifecycle

import (
	"context"
	"slices"
	"time"
)

// A stray is an unanswered claim whose clean-up found nothing. The clean-up may have overtaken
// the request, as when a stalled server works off its backlog. The call would then wait for
// its own grant, or the next client would.
type stray struct {
	claim Claim
	until time.Time // zero until the call's next refusal
}

// releaseStrays follows a refusal, and reports whether a stray had the lock. It drops a stray
// one TTL after the first such refusal, so that a long wait does not pay for it throughout.
func (c *Call) releaseStrays(ctx context.Context, ttl time.Duration) (found bool) {
	var left []stray
	for i, s := range c.strays {
		now := c.keeper.clk.Now()
		if s.until.IsZero() {
			s.until = now.Add(ttl)
		}
		released, err := s.claim.Release(ctx)
		switch {
		case err != nil: // the next attempt deals with an outage
			c.strays = append(left, c.strays[i:]...)
			return found
		case released:
			found = true
		case now.Before(s.until):
			left = append(left, s)
		}
	}
	c.strays = left
	return found
}

// watchStraysAfter arranges a watch for the time after the call's lease, when a stray can get the lock.
// The lease's own claim is left alone even if it was a stray, because the lease may be handed over.
func (c *Call) watchStraysAfter(l *Lease, own Claim, ttl time.Duration) {
	c.strays = slices.DeleteFunc(c.strays, func(s stray) bool { return s.claim == own })
	if len(c.strays) > 0 {
		l.OnEnd(func() { c.watchStrays(ttl/32, ttl) })
	}
}

// watchStrays releases the strays after a pause, and again after twice that pause, and so on for about
// one TTL. It waits on a timer, so that a locker without leases and waits has no goroutine.
func (c *Call) watchStrays(pause, ttl time.Duration) {
	k := c.keeper
	k.clk.AfterFunc(pause, func() {
		defer k.exit()
		if !k.enter() {
			return
		}
		c.strays = slices.DeleteFunc(c.strays, func(s stray) bool {
			released, _ := s.claim.Release(context.WithoutCancel(c.ctx)) // after a failure, the next round tries again
			return released
		})
		if len(c.strays) > 0 && 2*pause < ttl {
			c.watchStrays(2*pause, ttl)
		}
	})
}
