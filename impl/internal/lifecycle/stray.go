package lifecycle

import (
	"context"
	"time"
)

// A stray is an unanswered claim whose clean-up found nothing. The clean-up may have overtaken
// the request, as when a stalled server works off its backlog. The call would then wait for
// its own grant.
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
