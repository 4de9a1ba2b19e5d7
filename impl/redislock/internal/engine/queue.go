package engine

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

// Capacity says when a lock is taken. The zero value means: while its key exists.
type Capacity struct {
	// Permits is the number of holds that fill one of the lock's sorted sets.
	Permits int
	// Sets returns the keys of those sets. Nil means the lock's key alone.
	Sets func(Spec) []string
}

// queue is a lock's sorted set of waiters, of which a release wakes the first. It only
// saves requests: a free lock goes to whoever asks first.
type queue struct {
	conn Conn
	Capacity
}

func (l *Locker) queue() queue { return queue{l.servers[0], l.kind.Capacity} }

// waitModes has the mode of wait.lua for each reason of a wakeup. The script explains them.
var waitModes = [...]string{
	wakeRetry:   "last",
	wakeTurn:    "first",
	wakeTimeout: "again",
	wakeDeputy:  "deputy",
	wakeCheck:   "check",
}

const (
	// modeNoQueue makes wait.lua return the PTTL and nothing else.
	modeNoQueue = "look"
	// missedTurn is the reply of wait.lua to a waiter whose wakeup message was lost.
	missedTurn = -3
)

// join adds s to the queue, unless it is there or the lock is free. It returns the PTTL of
// the lock, or missedTurn. The entry survives a sleep of that PTTL or of poll, if shorter.
func (q queue) join(ctx context.Context, s Spec, woken wakeup, poll time.Duration) (pttl int64, err error) {
	keys := []string{s.Key}
	if q.Sets != nil {
		keys = q.Sets(s)
	}
	err = q.conn.withQueue(s, func(s Spec, queueKey ...string) (err error) {
		mode := waitModes[woken]
		if len(queueKey) == 0 {
			mode = modeNoQueue
		}
		pttl, err = q.conn.Run(ctx, s, lua.Wait, slices.Concat(keys, queueKey),
			s.Owner, mode, q.Permits, poll.Milliseconds(), s.Channel).Int64()
		return err
	})
	return pttl, err
}

// Leave removes s from the queue. If it was its turn, the next waiter is woken.
func (q queue) Leave(ctx context.Context, s Spec) error {
	return q.conn.Run(ctx, s, lua.Leave, []string{s.queueKey}, s.Owner, s.Channel).Err()
}

// withQueue calls send with the key of the queue, if s has one. If the server refuses that
// key, it calls send again without it.
func (Conn) withQueue(s Spec, send func(s Spec, queueKey ...string) error) error {
	if s.queueKey == "" || s.breaker.err() != nil {
		return send(s)
	}
	refusal := send(FailFast(s), s.queueKey)
	if !Refused(refusal) && !SlotMoving(refusal) && !hasCode(refusal, writesRefused...) {
		return refusal
	}
	if err := send(s); err != nil {
		return err
	}
	s.breaker.trip(s.queueKey, refusal)
	return nil
}

// queueBreaker is a circuit breaker: it suspends the use of queues after the server has
// refused one.
type queueBreaker struct {
	clk  clock.Clock
	last atomic.Pointer[suspension]
}

type suspension struct {
	err   error
	until time.Time
}

// trip suspends the queues for a minute, or for a second if the refusal is transient.
func (b *queueBreaker) trip(key string, refusal error) {
	d := time.Second
	if Refused(refusal) {
		d = time.Minute
	}
	b.last.Store(&suspension{
		err:   fmt.Errorf("cannot use the key %q, so a release wakes all waiters: %w", key, refusal),
		until: b.clk.Now().Add(d),
	})
}

// err returns the reason while the queues are suspended, and otherwise nil.
func (b *queueBreaker) err() error {
	if s := b.last.Load(); s != nil && b.clk.Now().Before(s.until) {
		return s.err
	}
	return nil
}
