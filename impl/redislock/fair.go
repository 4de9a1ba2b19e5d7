package redislock

import (
	"cmp"
	"context"
	"time"

	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

const (
	// heartbeatEvery is the default of Config.Poll for a waiter that blocks others. Each of
	// its attempts is a heartbeat.
	heartbeatEvery = time.Second
	// heartbeatLimit is the number of intervals without one after which it counts as dead.
	heartbeatLimit = 3
)

// Fair grants every key to one owner at a time, in the order in which Acquire
// was called, as far as the server saw it. Nobody overtakes: TryAcquire is
// refused while others wait. It implements lock.Locker, and its leases implement
// lock.Renewer.
//
// The queue is a list, and a sorted set has a deadline for each waiter. A waiter sends a
// heartbeat every Config.Poll, here 1 s by default, which sets its deadline three
// intervals ahead. A dead waiter at the head of the queue blocks the lock until its
// deadline and is then skipped. Deadlines are independent of each other, so they do not
// drift. A live waiter that has been skipped goes to the end of the queue.
//
// A release wakes only the first waiter. The lock's value is its owner, as with Mutex.
//
// The order has a price. A grant after a wait costs five requests, and one more for
// each Config.Poll of waiting. A dead waiter delays the next by up to 3 s by default,
// where a Mutex takes 200 ms: the server cannot tell it from a slow one, which must
// keep its turn. A shorter Poll trades the one cost for the other.
type Fair struct{ locker }

// NewFair returns a fair lock. It sends nothing. All users of a key must have the same
// Config.Poll, or those with a longer one are skipped too early. An invalid setting is
// lock.ErrInvalid.
func NewFair(rdb Client, cfg Config) (*Fair, error) {
	cfg.Poll = cmp.Or(cfg.Poll, heartbeatEvery)
	conn := engine.NewConn(rdb, cfg.Clock)
	kind := engine.Kind{
		Protocol:      fair{conn, cfg.Fencing, heartbeatLimit * cfg.Poll},
		Waiting:       engine.OwnChannel,
		Needs:         ownerInString,
		GrantEnqueues: true,
	}
	return newLock[Fair](kind, cfg, conn)
}

// fair implements engine.Protocol, with a queue.
type fair struct {
	conn      engine.Conn
	fencing   bool
	waiterTTL time.Duration // how long a waiter counts as alive after each attempt
}

func fairKeys(s engine.Spec) []string {
	return []string{s.Key, engine.Subkey(s.Key, "queue"), engine.Subkey(s.Key, "deadlines")}
}

// Grant takes the lock if it is free and no other waiter is ahead.
func (p fair) Grant(ctx context.Context, s engine.Spec) (engine.Outcome, error) {
	waiterTTL := p.waiterTTL.Milliseconds()
	if !s.Queued {
		return p.conn.RunGrant(ctx, s, lua.FairAcquire, p.fencing, fairKeys(s), s.Owner, s.Millis(), 0, waiterTTL)
	}
	return p.conn.RunGrant(ctx, s, lua.FairAcquire, p.fencing, fairKeys(s), s.Owner, s.Millis(), waiterTTL)
}

// Renew resets the TTL if the key still contains the owner.
func (p fair) Renew(ctx context.Context, s engine.Spec) (bool, error) {
	return p.conn.Run(ctx, s, lua.Renew, []string{s.Key}, s.Owner, s.Millis()).Bool()
}

// Release deletes the lock if the owner holds it, and removes the owner from the queue.
func (p fair) Release(ctx context.Context, s engine.Spec) (bool, error) {
	released, err := p.conn.Run(ctx, engine.FailFast(s), lua.FairRelease, fairKeys(s), s.Owner, s.Channel).Bool()
	if engine.SlotMoving(err) {
		return p.releaseKeyByKey(ctx, s)
	}
	return released, err
}

// releaseKeyByKey is Release with one key to a request, which a cluster serves at every stage of a move.
func (p fair) releaseKeyByKey(ctx context.Context, s engine.Spec) (bool, error) {
	released, err := p.conn.Run(ctx, s, lua.Release, []string{s.Key}, s.Owner, s.Channel).Bool()
	if err != nil {
		return false, err
	}
	err = p.conn.Run(ctx, s, lua.FairLeave, []string{engine.Subkey(s.Key, "queue")}, s.Owner, s.Channel).Err()
	switch {
	case released:
		return true, nil // without a message, the waiters find out by their next heartbeat
	case err != nil:
		return false, err
	}
	return false, p.conn.Do(ctx, s, "ZREM", engine.Subkey(s.Key, "deadlines"), s.Owner).Err()
}
