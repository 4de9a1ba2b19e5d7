// Code generated from impl/plain/onredis/lock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/onredis/lock.go:4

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
	ErrOnredisHeld = twin.ErrHeld
	// ErrLost means that the lock ended before we released it.
	ErrOnredisLost = twin.ErrLost
)

// Lock describes a lock. Set every field; only Wait may be zero.
type OnredisLock struct {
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
//
// Each holder gets a higher token. Send it with every write, and let the
// storage refuse one that is lower than the highest it has seen.
type OnredisWork func(ctx context.Context, token int64) error

// lease is what a holder knows.
type onredisLease struct {
	owner string    // a random id, and the value of the key
	sent  time.Time // when we sent the request that began the TTL
	token int64
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l OnredisLock) Do(ctx context.Context, work OnredisWork) (err error) {
	if l.Key == "" || l.TTL <= 0 || l.Poll <= 0 {
		return errors.New("the lock needs a Key, a TTL and a Poll")
	}
	ours, err := l.acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { err = onredisCombine(err, l.release(ctx, ours)) }()

	held, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	twin.Go(ctx, l.watchdog, held, ours, func() { stop(ErrOnredisLost) })
	err = work(held, ours.token)
	return onredisCombine(err, onredisLoss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func onredisLoss(held context.Context) error {
	if context.Cause(held) == ErrOnredisLost {
		return ErrOnredisLost
	}
	return nil
}

// acquire tries again and again, until Wait is over.
func (l OnredisLock) acquire(ctx context.Context) (onredisLease, error) {
	giveUp := twin.After(ctx, l.Wait)
	for ctx.Err() == nil {
		ours, err := l.try(ctx)
		if err != ErrOnredisHeld {
			return ours, err
		}
		switch twin.Select(ctx, twin.After(ctx, l.Poll), giveUp, ctx.Done()) {
		case 0:
		case 1:
			return onredisLease{}, ErrOnredisHeld
		case 2:
		}
	}
	return onredisLease{}, ctx.Err()
}

// Redis runs a script as one step: no other command comes in between.
// KEYS[1] is the lock, and KEYS[2] the counter from which tokens come.
const onredisAcquireScript = `-- acquire.lua: create the key, and return a token
if redis.call("SET", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then
	return redis.call("INCR", KEYS[2])
end
return 0`

// try creates the key with an expiry in ms (PX), unless it exists (NX).
// It finishes even if ctx ends, or we might own the lock without knowing.
func (l OnredisLock) try(ctx context.Context) (onredisLease, error) {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	owner, sent := twin.Text(ctx), twin.Now(ctx) // a new random id
	keys := []string{l.Key, l.Key + ":token"}
	token, err := l.Redis.Eval(ctx, onredisAcquireScript, keys,
		owner, l.TTL.Milliseconds()).Int64()
	if err == nil && token == 0 {
		return onredisLease{}, ErrOnredisHeld
	}
	return onredisLease{owner, sent, token}, err
}

// watchdog renews the key every third of its TTL, until ctx ends. It
// calls lost if the key is gone, or if a TTL passes without renewal.
// After any other error, the next try may still be in time.
func (l OnredisLock) watchdog(ctx context.Context, ours onredisLease, lost func()) {
	// This timer fires on time even while Redis does not answer.
	expiry := twin.AfterFunc(ctx, twin.Until(ctx, ours.sent.Add(l.TTL)), lost)
	defer expiry.Stop()
	for onredisSleepUntil(ctx, ours.sent.Add(l.TTL/3)) {
		ours.sent = twin.Now(ctx)
		err := l.renew(ctx, ours)
		if err == nil {
			expiry.Reset(twin.Until(ctx, ours.sent.Add(l.TTL)))
		} else if err == ErrOnredisLost {
			lost()
			return
		}
	}
}

const onredisRenewScript = `-- renew.lua: restart the TTL, if the key is ours
if redis.call("GET", KEYS[1]) == ARGV[1] then
	return redis.call("PEXPIRE", KEYS[1], ARGV[2])
end
return 0`

func (l OnredisLock) renew(ctx context.Context, ours onredisLease) error {
	ctx, cancel := twin.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	renewed, err := l.Redis.Eval(ctx, onredisRenewScript, []string{l.Key},
		ours.owner, l.TTL.Milliseconds()).Bool()
	if err == nil && !renewed {
		return ErrOnredisLost
	}
	return err
}

const onredisReleaseScript = `-- release.lua: delete the key, if it is ours
if redis.call("GET", KEYS[1]) == ARGV[1] then
	return redis.call("DEL", KEYS[1])
end
return 0`

// release frees the lock, even if the caller has cancelled ctx.
func (l OnredisLock) release(ctx context.Context, ours onredisLease) error {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	deleted, err := l.Redis.Eval(ctx, onredisReleaseScript, []string{l.Key},
		ours.owner).Bool()
	if err == nil && !deleted {
		return ErrOnredisLost
	}
	return err
}

// sleepUntil waits until t. It returns false if ctx ends first.
func onredisSleepUntil(ctx context.Context, t time.Time) bool {
	switch twin.Select(ctx, twin.After(ctx, twin.Until(ctx, t)), ctx.Done()) {
	case 0:
	case 1:
	}
	return ctx.Err() == nil
}

// combine joins two errors. If both report the loss, it keeps the first.
func onredisCombine(err, next error) error {
	if errors.Is(err, ErrOnredisLost) && errors.Is(next, ErrOnredisLost) {
		return err
	}
	return errors.Join(err, next)
}

var _ = rand.Text // keeps the import in use
