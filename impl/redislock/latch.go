package redislock

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

// ErrNoLatch means that the latch was never set or has expired. An expired latch does not open.
var ErrNoLatch = errors.New("no such latch")

// Latch is a count-down latch: any number of callers wait until others have counted it
// down to zero. It is not a lock and has no leases.
//
// A latch expires Config.TTL after it was set, or after it opened, so a forgotten one does
// not stay for ever.
type Latch struct {
	engine *engine.Locker
	conn   engine.Conn
}

// NewLatch returns a handle for latches. It sends nothing. Config.Fencing and invalid
// settings are lock.ErrInvalid.
func NewLatch(rdb Client, cfg Config) (*Latch, error) {
	if err := refuseFencing(cfg, "a latch is not a lock"); err != nil {
		return nil, err
	}
	conn := engine.NewConn(rdb, cfg.Clock)
	e, err := engine.New(engine.Kind{}, engine.Config(cfg), conn)
	if err != nil {
		return nil, err
	}
	return &Latch{e, conn}, nil
}

// Set creates a latch that opens after count calls of CountDown, at least one. It
// reports false if there is one of that name, open or not, and leaves it alone. If
// the request fails and may have had an effect, the error is lock.ErrUnknownOutcome.
func (l *Latch) Set(ctx context.Context, key string, count int) (bool, error) {
	if count < 1 {
		return false, fmt.Errorf("redislock: set latch %q: %w: count %d, it must be at least one", key, lock.ErrInvalid, count)
	}
	s, err := l.engine.NewSpec(key, lock.Request{})
	if err != nil {
		return false, latchError("set", key, err)
	}
	set, err := l.conn.Run(ctx, s, lua.LatchSet, []string{key}, count, s.Millis()).Int()
	engine.NoteAnswer(l.engine, err)
	if set < 0 {
		err = engine.ErrNotALock
	}
	return set == 1, latchError("set", key, markUnknown(err))
}

// CountDown decrements the count and returns the rest. It does nothing on an open latch.
// An unanswered request is retried once and counted only once. If the retry fails too,
// the error is lock.ErrUnknownOutcome.
func (l *Latch) CountDown(ctx context.Context, key string) (left int, err error) {
	s, err := l.engine.NewSpec(key, lock.Request{})
	if err != nil {
		return 0, latchError("count down", key, err)
	}
	left, err = l.countDown(ctx, s)
	if err == nil || engine.ChangedNothing(err) || engine.Aborted(err) {
		err = markUnknown(err) // a second run would skip what an aborted one has left undone
	} else if left, err = l.countDown(ctx, s); err != nil {
		err = fmt.Errorf("%w: %w", lock.ErrUnknownOutcome, err)
	}
	engine.NoteAnswer(l.engine, err)
	if err == nil && left < 0 {
		left, err = 0, ErrNoLatch
	}
	return left, latchError("count down", key, err)
}

func (l *Latch) countDown(ctx context.Context, s engine.Spec) (int, error) {
	return l.conn.Run(ctx, s, lua.LatchCount, []string{s.Key}, s.Hold, s.Channel, s.Millis()).Int()
}

// Wait returns nil when the latch is open. It returns [ErrNoLatch] when there is
// none, also if that happens while it waits, and the error of ctx when that ends.
// It waits through an outage once the server has answered.
func (l *Latch) Wait(ctx context.Context, key string) error {
	s, err := l.engine.NewSpec(key, lock.Request{})
	if err != nil {
		return latchError("wait for", key, err)
	}
	var pttl int64
	err = l.engine.Await(ctx, s, func() (open bool, err error) {
		var left int64
		left, pttl, err = l.conn.RunPair(ctx, s, lua.LatchLook, []string{key})
		if err == nil && left < 0 {
			err = ErrNoLatch
		}
		return left == 0, err
	}, func() (time.Duration, error) {
		return engine.UntilExpired(pttl), nil
	})
	return latchError("wait for", key, err)
}

// latchError adds the operation and the key to err. Nil stays nil.
func latchError(verb, key string, err error) error {
	return lifecycle.Wrapf(err, "redislock: %s latch %q", verb, key)
}
