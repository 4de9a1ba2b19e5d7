// Package line keeps the waiters of a lock in a sorted set beside it, so that a
// release can wake one of them instead of all.
package line

import (
	"context"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/feed"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

// Line implements engine.Line.
type Line struct {
	Conn engine.Conn
	// Permits is the number of holds that fill a lock made of sorted sets. Zero means
	// that the lock is one key with a TTL.
	Permits int
	// Keys returns the keys of the lock. Nil means the claim's key alone.
	Keys func(engine.Claim) []string
}

// Stand implements engine.Line.
func (l Line) Stand(ctx context.Context, c engine.Claim, cue feed.Cue, poll time.Duration) (pttl int64, err error) {
	keys := []string{c.Key}
	if l.Keys != nil {
		keys = l.Keys(c)
	}

	err = c.WithLine(func(c engine.Claim, line ...string) (err error) {
		pttl, err = lua.Wait.Run(ctx, l.Conn, c, slices.Concat(keys, line),
			c.Owner, role(cue, len(line) > 0), l.Permits, poll.Milliseconds(), c.Channel).Int64()
		return err
	})
	return pttl, err
}

func role(cue feed.Cue, joins bool) string {
	switch {
	case !joins:
		return "look"
	case cue == feed.Called:
		return "first"
	case cue == feed.Timeout:
		return "again"
	case cue == feed.Deputy:
		return "deputy"
	case cue == feed.Check:
		return "check"
	}
	return "last"
}

// Leave implements engine.Line.
func (l Line) Leave(ctx context.Context, c engine.Claim) error {
	return lua.Leave.Run(ctx, l.Conn, c, []string{c.Line}, c.Owner, c.Channel).Err()
}
