// Code generated from impl/plain/internal/redis4/lock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/redis4/lock.go:6

import (
	"context"
	"crypto/rand" // rand.Text needs Go 1.24
	"errors"
	"time"

	"github.com/redis/go-redis/v9"
)

var (
	// ErrHeld means that no try within Wait found the lock free. If ctx
	// ends first, even on a busy lock, you get the error of ctx instead.
	ErrRedis4Held = twin.ErrHeld
	// ErrLost means that the lock ended before we released it.
	ErrRedis4Lost = twin.ErrLost
)

// Lock describes a lock. Set every field; only Wait may be zero.
type Redis4Lock struct {
	// Redis needs two options. ContextTimeoutEnabled makes it obey our time
	// limits. MaxRetries: -1 stops it from resending a SET after a lost
	// reply: the second SET would mistake our own key for somebody else's.
	Redis *redis.Client

	Key  string        // the lock's name
	TTL  time.Duration // how long a dead holder blocks; try 30 s
	Wait time.Duration // how long to wait for the lock; 0 tries once
	Poll time.Duration // the pause between attempts; try 100 ms
}

// Work runs under the lock. It must stop as soon as ctx ends, because the
// lock is then lost (the cause is ErrLost) or no longer renewed.
type Redis4Work func(ctx context.Context) error

// lease is what a holder knows.
type redis4Lease struct {
	owner string    // a random id, and the value of the key
	sent  time.Time // when we sent the request that began the TTL
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l Redis4Lock) Do(ctx context.Context, work Redis4Work) (err error) {
	if l.Key == "" || l.TTL <= 0 || l.Poll <= 0 {
		return errors.New("the lock needs a Key, a TTL and a Poll")
	}
	ours, err := l.acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { err = redis4Combine(err, l.release(ctx, ours)) }()

	held, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	twin.Go(ctx, l.watchdog, held, ours, func() { stop(ErrRedis4Lost) })
	err = work(held)
	return redis4Combine(err, redis4Loss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func redis4Loss(held context.Context) error {
	if context.Cause(held) == ErrRedis4Lost {
		return ErrRedis4Lost
	}
	return nil
}

// acquire tries again and again, until Wait is over.
func (l Redis4Lock) acquire(ctx context.Context) (redis4Lease, error) {
	giveUp := twin.After(ctx, l.Wait)
	for ctx.Err() == nil {
		ours, err := l.try(ctx)
		if err != ErrRedis4Held {
			return ours, err
		}
		switch twin.Select(ctx, twin.After(ctx, l.Poll), giveUp, ctx.Done()) {
		case 0:
		case 1:
			return redis4Lease{}, ErrRedis4Held
		case 2:
		}
	}
	return redis4Lease{}, ctx.Err()
}

// try creates the key with an expiry in ms (PX), unless it exists (NX).
// It finishes even if ctx ends, or we might own the lock without knowing.
func (l Redis4Lock) try(ctx context.Context) (redis4Lease, error) {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	owner, sent := twin.Text(ctx), twin.Now(ctx) // a new random id
	err := l.Redis.Do(ctx, "SET", l.Key, owner,
		"NX", "PX", l.TTL.Milliseconds()).Err()
	if err == redis.Nil { // the key exists
		return redis4Lease{}, ErrRedis4Held
	}
	return redis4Lease{owner, sent}, err
}

// watchdog renews the key every third of its TTL, until ctx ends. It
// calls lost if the key is gone, or if a TTL passes without renewal.
// After any other error, the next try may still be in time.
func (l Redis4Lock) watchdog(ctx context.Context, ours redis4Lease, lost func()) {
	// This timer fires on time even while Redis does not answer.
	expiry := twin.AfterFunc(ctx, twin.Until(ctx, ours.sent.Add(l.TTL)), lost)
	defer expiry.Stop()
	for redis4SleepUntil(ctx, ours.sent.Add(l.TTL/3)) {
		ours.sent = twin.Now(ctx)
		err := l.renew(ctx, ours)
		if err == nil {
			expiry.Reset(twin.Until(ctx, ours.sent.Add(l.TTL)))
		} else if err == ErrRedis4Lost {
			lost()
			return
		}
	}
}

const redis4RenewScript = `-- renew.lua: restart the TTL, if the key is ours
if redis.call("GET", KEYS[1]) == ARGV[1] then
	return redis.call("PEXPIRE", KEYS[1], ARGV[2])
end
return 0`

func (l Redis4Lock) renew(ctx context.Context, ours redis4Lease) error {
	ctx, cancel := twin.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	renewed, err := l.Redis.Eval(ctx, redis4RenewScript, []string{l.Key},
		ours.owner, l.TTL.Milliseconds()).Bool()
	if err == nil && !renewed {
		return ErrRedis4Lost
	}
	return err
}

const redis4ReleaseScript = `-- release.lua: delete the key, if it is ours
if redis.call("GET", KEYS[1]) == ARGV[1] then
	return redis.call("DEL", KEYS[1])
end
return 0`

// release frees the lock, even if the caller has cancelled ctx.
func (l Redis4Lock) release(ctx context.Context, ours redis4Lease) error {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	deleted, err := l.Redis.Eval(ctx, redis4ReleaseScript, []string{l.Key},
		ours.owner).Bool()
	if err == nil && !deleted {
		return ErrRedis4Lost
	}
	return err
}

// sleepUntil waits until t. It returns false if ctx ends first.
func redis4SleepUntil(ctx context.Context, t time.Time) bool {
	switch twin.Select(ctx, twin.After(ctx, twin.Until(ctx, t)), ctx.Done()) {
	case 0:
	case 1:
	}
	return ctx.Err() == nil
}

// combine joins two errors. If both report the loss, it keeps the first.
func redis4Combine(err, next error) error {
	if errors.Is(err, ErrRedis4Lost) && errors.Is(next, ErrRedis4Lost) {
		return err
	}
	return errors.Join(err, next)
}

var _ = rand.Text // keeps the import in use
