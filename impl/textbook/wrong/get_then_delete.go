// Code generated from impl/textbook/onredis/lock.go, and now frozen. DO NOT EDIT.

// WRONG ON PURPOSE. The release compares the owner and deletes the key in two commands (lesson redis/03).

package wrong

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
func (l GetThenDelete) take(ctx context.Context, key, owner string) (token uint64, err error) {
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
func (h *getThenDeleteHolder) renew(ctx context.Context) (ours bool, err error) {
	ctx, cancel := h.Clock.WithTimeout(ctx, h.TTL/3)
	defer cancel()
	return h.Client.Eval(ctx, `-- renew.lua: reset the expiry, but only if the key is still ours
		if redis.call("GET", KEYS[1]) == ARGV[1] then return redis.call("PEXPIRE", KEYS[1], ARGV[2]) end
		return 0`, []string{h.Key()}, h.Owner(), h.TTL.Milliseconds()).Bool()
}

func (h *getThenDeleteHolder) free(ctx context.Context) (ours bool, err error) {
	owner, err := h.Client.Do(ctx, "GET", h.Key()).Text()
	if errors.Is(err, redis.Nil) || (err == nil && owner != h.Owner()) {
		return false, nil
	} else if err != nil {
		return false, err
	}
	return h.Client.Do(ctx, "DEL", h.Key()).Bool()
}

// TryAcquire tries once. With lock.WithFixedLease, nothing renews the key.
func (l GetThenDelete) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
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
	h := &getThenDeleteHolder{GetThenDelete: l, Grant: grant}
	if !request.Fixed {
		l.Clock.Go(func() { h.watchdog(sent) }) // in the background
	}
	return h, nil
}

// Acquire tries again and again while another client holds the lock.
func (l GetThenDelete) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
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
func (h *getThenDeleteHolder) watchdog(sent time.Time) {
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
func (h *getThenDeleteHolder) Release(ctx context.Context) error {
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

// getThenDeleteHolder is a lock.Lease. It inherits the fields and methods of both its parts.
type getThenDeleteHolder struct {
	GetThenDelete
	*lock.Grant
}

// GetThenDelete implements lock.Locker. Only Client is required.
type GetThenDelete struct {
	Client  *redis.Client // best with ContextTimeoutEnabled, for our time limits, and MaxRetries -1
	TTL     time.Duration // how long the key lives without a renewal; default 30 s
	Poll    time.Duration // the pause between a waiter's attempts; default 100 ms
	Fencing bool          // count the holders in key+":token", and give each its number
	Clock   clock.Clock   // default: real time
	Owners  lock.Owners   // default: random ids
}

func (l GetThenDelete) withDefaults(request lock.Request) GetThenDelete {
	l.TTL = cmp.Or(request.TTL, l.TTL, 30*time.Second) // the first that is not zero
	l.Poll = cmp.Or(l.Poll, 100*time.Millisecond)
	l.Clock = clock.Or(l.Clock)
	return l
}

func (l GetThenDelete) check(key string, request lock.Request) error {
	if key == "" || request.TTL < 0 || request.Owner != "" { // naming an owner asks for re-entry
		return fmt.Errorf("%w: an empty key, a negative TTL, or re-entry", lock.ErrInvalid)
	}
	return nil
}
