package engine

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/feed"
)

// Line is a lock's list of waiters on the server, from which a release calls one.
// It saves requests and decides nothing: whoever asks first gets a free lock.
type Line interface {
	// Stand puts the claim into the line, unless it is there or the lock is free. It
	// returns the PTTL of the lock, or [MissedCall]. The entry outlasts
	// a wait of that length or of poll. Without [Claim.Line] it only returns the PTTL.
	Stand(ctx context.Context, c Claim, cue feed.Cue, poll time.Duration) (pttl int64, err error)
	// Leave takes the claim out of the line, and passes on a call that it has missed.
	Leave(ctx context.Context, c Claim) error
}

// MissedCall is the answer to a waiter that has heard nothing and is no longer in line.
const MissedCall = -3

// An engine does without lines for barTime after the server has refused one, and for
// shortBarTime if the reason will pass.
const (
	barTime      = time.Minute
	shortBarTime = time.Second
)

// bar remembers such a refusal.
type bar struct {
	clk  clock.Clock
	last atomic.Pointer[refusal]
}

type refusal struct {
	err   error
	until time.Time
}

// reason returns the refusal while it counts.
func (b *bar) reason() error {
	if r := b.last.Load(); r != nil && b.clk.Now().Before(r.until) {
		return r.err
	}
	return nil
}

// WithLine calls send with the key of the claim's line, or with none if it has no
// line. If the server refuses that key, send is called again without it.
func (c Claim) WithLine(send func(c Claim, line ...string) error) error {
	if c.Line == "" || c.bar.reason() != nil {
		return send(c)
	}
	hasty := c
	hasty.hasFallback = true
	first := send(hasty, c.Line)
	if !Refused(first) && !hasCode(first, "TRYAGAIN") && !hasCode(first, writesRefused...) {
		return first
	}
	err := send(c)
	if err == nil {
		d := barTime
		if !Refused(first) {
			d = shortBarTime
		}
		c.bar.last.Store(&refusal{
			err:   fmt.Errorf("cannot use the key %q, so a release wakes all waiters: %w", c.Line, first),
			until: c.bar.clk.Now().Add(d),
		})
	}
	return err
}
