// Package onredis is a deprecated lock on one Redis server: a key that contains its owner's id. The
// key expires unless the holder renews it, so a dead holder blocks the others for one TTL at most.
//
// The production package redislock adds what is missing here ("lockstep redis/20" opens a lesson):
//   - Wake-ups: waiters poll, in no order (redis/20).
//   - Recovery: an error ends Acquire, and a lost reply leaves the key for one TTL (redis/26).
//   - Prompt retries: after a failed renewal, the watchdog waits for its next turn (redis/23).
//   - Re-entry (redis/08), Inspect (why/06), events and Close.
//
// With either package, a paused holder can outlive its lease (redis/15), so the storage must check
// fencing tokens (fencing/01). A failover can lose the key, and repeat a token (redis/09).
//
// Deprecated: read and copy impl/plain/onredis, or import impl/redislock.
package onredis

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// take sets the key and its expiry in one step. If the key exists, Redis answers nil: redis.Nil.
func (l Locker) take(ctx context.Context, key, owner string) (token uint64, err error) {
	ctx, cancel := l.Clock.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	if !l.Fencing {
		return 0, l.Client.Do(ctx, "SET", key, owner, "NX", "PX", l.TTL.Milliseconds()).Err()
	}
	return l.Client.Eval(ctx, `-- acquire.lua: SET if absent, then INCR for the next token
		if not redis.call("SET", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then return false end
		return redis.call("INCR", KEYS[2])`,
		[]string{key, key + ":token"}, owner, l.TTL.Milliseconds()).Uint64()
}

// renew and free report whether the key was still ours. Redis runs each script as one step.
func (h *holder) renew(ctx context.Context) (ours bool, err error) {
	ctx, cancel := h.Clock.WithTimeout(ctx, h.TTL/3)
	defer cancel()
	return h.Client.Eval(ctx, `-- renew.lua: reset the expiry, but only if the key is still ours
		if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("PEXPIRE", KEYS[1], ARGV[2]) end
		return 0`, []string{h.Key()}, h.Owner(), h.TTL.Milliseconds()).Bool()
}

func (h *holder) free(ctx context.Context) (ours bool, err error) {
	ctx, cancel := h.Clock.WithTimeout(ctx, h.TTL/3)
	defer cancel()
	return h.Client.Eval(ctx, `-- release.lua: DEL, but only if the key is still ours
		if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("DEL", KEYS[1]) end
		return 0`, []string{h.Key()}, h.Owner()).Bool()
}

// TryAcquire tries once. With lock.WithFixedLease, nothing renews the key.
func (l Locker) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	request := lock.NewRequest(opts...)
	if err := l.check(key, request); err != nil {
		return nil, err
	}
	l = l.withDefaults(request)
	owner, sent := l.Owners.New(), l.Clock.Now()
	token, err := l.take(ctx, key, owner)
	deadline := sent.Add(l.TTL) // counted from before the request, so we give up before Redis does
	if err == redis.Nil {       // not errors.Is: the error for an unknown Sentinel name wraps redis.Nil
		err = lock.ErrHeld
	} else if err == nil && !l.Clock.Now().Before(deadline) {
		err = lock.ErrLost // we were paused, and the key may have expired already
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, err)
	}
	// A Grant is our local belief that we hold the lock; it sends nothing. A timer ends it at the
	// deadline, Extend moves the deadline, and End ends it at once. The caller watches its Done and Err.
	grant := lock.NewGrant(l.Clock, lock.GrantInfo{
		Key: key, Owner: owner, Deadline: deadline, Token: lock.Token(token), HasToken: l.Fencing})
	h := &holder{Locker: l, Grant: grant}
	if !request.Fixed {
		l.Clock.Go(func() { h.watchdog(sent) }) // in the background
	}
	return h, nil
}

// Acquire tries again and again while another client holds the lock.
func (l Locker) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	l = l.withDefaults(lock.NewRequest(opts...))
	for {
		h, err := l.TryAcquire(ctx, key, opts...)
		if !errors.Is(err, lock.ErrHeld) {
			return h, err
		}
		if l.Clock.Sleep(ctx, l.Poll) != nil { // the caller has stopped waiting
			return nil, fmt.Errorf("%w: %w", err, ctx.Err())
		}
	}
}

// watchdog renews the key every third of its TTL until the lease ends.
func (h *holder) watchdog(sent time.Time) {
	ctx, stop := lock.WithLease(context.Background(), h) // ctx ends when the lease does
	defer stop()
	for {
		due := sent.Add(h.TTL / 3)
		if h.Clock.Sleep(ctx, due.Sub(h.Clock.Now())) != nil {
			return
		}
		sent = h.Clock.Now()
		ours, err := h.renew(ctx)
		if err == nil && ours {
			h.Extend(sent.Add(h.TTL))
		} else if err == nil {
			h.End(lock.ErrLost)
		} // after an error, the next turn may still be in time
	}
}

// Release stops the watchdog and frees the lock. lock.ErrNotHeld means that the lease had ended.
func (h *holder) Release(ctx context.Context) error {
	wasHeld := h.End(lock.ErrReleased)
	if !wasHeld && errors.Is(h.Err(), lock.ErrReleased) { // a second call
		return lock.ErrNotHeld
	}
	ours, err := h.free(context.WithoutCancel(ctx)) // even if the caller has been cancelled
	if !wasHeld || (err == nil && !ours) {
		return lock.ErrNotHeld
	}
	return err
}

// holder is a lock.Lease. It inherits the fields and methods of both its parts.
type holder struct {
	Locker
	*lock.Grant
}

// Locker implements lock.Locker. Only Client is required.
type Locker struct {
	Client  *redis.Client // best with ContextTimeoutEnabled, for our time limits, and MaxRetries -1
	TTL     time.Duration // how long the key lives without a renewal; default 30 s
	Poll    time.Duration // the pause between a waiter's attempts; default 100 ms
	Fencing bool          // count the holders in key+":token", and give each its number
	Clock   clock.Clock   // default: real time
	Owners  lock.Owners   // default: random ids
}

func (l Locker) withDefaults(request lock.Request) Locker {
	l.TTL = cmp.Or(request.TTL, l.TTL, 30*time.Second) // the first that is not zero
	l.Poll = cmp.Or(l.Poll, 100*time.Millisecond)
	l.Clock = clock.Or(l.Clock)
	return l
}

func (l Locker) check(key string, request lock.Request) error {
	if key == "" || request.TTL < 0 || request.Owner != "" { // naming an owner asks for re-entry
		return fmt.Errorf("%w: an empty key, a negative TTL, or re-entry", lock.ErrInvalid)
	}
	return nil
}
