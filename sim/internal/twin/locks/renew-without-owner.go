// Code generated from impl/plain/internal/renew-without-owner/lock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/renew-without-owner/lock.go:6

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
	ErrRenewWithoutOwnerHeld = twin.ErrHeld
	// ErrLost means that the lock ended before we released it.
	ErrRenewWithoutOwnerLost = twin.ErrLost
)

// Lock describes a lock. Set every field; only Wait may be zero.
type RenewWithoutOwnerLock struct {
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
type RenewWithoutOwnerWork func(ctx context.Context) error

// lease is what a holder knows.
type renewWithoutOwnerLease struct {
	owner string    // a random id, and the value of the key
	sent  time.Time // when we sent the request that began the TTL
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l RenewWithoutOwnerLock) Do(ctx context.Context, work RenewWithoutOwnerWork) (err error) {
	if l.Key == "" || l.TTL <= 0 || l.Poll <= 0 {
		return errors.New("the lock needs a Key, a TTL and a Poll")
	}
	ours, err := l.acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { err = renewWithoutOwnerCombine(err, l.release(ctx, ours)) }()

	held, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	twin.Go(ctx, l.watchdog, held, ours, func() { stop(ErrRenewWithoutOwnerLost) })
	err = work(held)
	return renewWithoutOwnerCombine(err, renewWithoutOwnerLoss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func renewWithoutOwnerLoss(held context.Context) error {
	if context.Cause(held) == ErrRenewWithoutOwnerLost {
		return ErrRenewWithoutOwnerLost
	}
	return nil
}

// acquire tries again and again, until Wait is over.
func (l RenewWithoutOwnerLock) acquire(ctx context.Context) (renewWithoutOwnerLease, error) {
	giveUp := twin.After(ctx, l.Wait)
	for ctx.Err() == nil {
		ours, err := l.try(ctx)
		if err != ErrRenewWithoutOwnerHeld {
			return ours, err
		}
		switch twin.Select(ctx, twin.After(ctx, l.Poll), giveUp, ctx.Done()) {
		case 0:
		case 1:
			return renewWithoutOwnerLease{}, ErrRenewWithoutOwnerHeld
		case 2:
		}
	}
	return renewWithoutOwnerLease{}, ctx.Err()
}

// try creates the key with an expiry in ms (PX), unless it exists (NX).
// It finishes even if ctx ends, or we might own the lock without knowing.
func (l RenewWithoutOwnerLock) try(ctx context.Context) (renewWithoutOwnerLease, error) {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	owner, sent := twin.Text(ctx), twin.Now(ctx) // a new random id
	err := l.Redis.Do(ctx, "SET", l.Key, owner,
		"NX", "PX", l.TTL.Milliseconds()).Err()
	if err == redis.Nil { // the key exists
		return renewWithoutOwnerLease{}, ErrRenewWithoutOwnerHeld
	}
	return renewWithoutOwnerLease{owner, sent}, err
}

// watchdog renews the key every third of its TTL, until ctx ends. It
// calls lost if the key is gone, or if a TTL passes without renewal.
// After any other error, the next try may still be in time.
func (l RenewWithoutOwnerLock) watchdog(ctx context.Context, ours renewWithoutOwnerLease, lost func()) {
	// This timer fires on time even while Redis does not answer.
	expiry := twin.AfterFunc(ctx, twin.Until(ctx, ours.sent.Add(l.TTL)), lost)
	defer expiry.Stop()
	for renewWithoutOwnerSleepUntil(ctx, ours.sent.Add(l.TTL/3)) {
		ours.sent = twin.Now(ctx)
		err := l.renew(ctx, ours)
		if err == nil {
			expiry.Reset(twin.Until(ctx, ours.sent.Add(l.TTL)))
		} else if err == ErrRenewWithoutOwnerLost {
			lost()
			return
		}
	}
}

const renewWithoutOwnerRenewScript = `-- renew.lua: restart the TTL
return redis.call("PEXPIRE", KEYS[1], ARGV[2])`

func (l RenewWithoutOwnerLock) renew(ctx context.Context, ours renewWithoutOwnerLease) error {
	ctx, cancel := twin.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	renewed, err := l.Redis.Eval(ctx, renewWithoutOwnerRenewScript, []string{l.Key},
		ours.owner, l.TTL.Milliseconds()).Bool()
	if err == nil && !renewed {
		return ErrRenewWithoutOwnerLost
	}
	return err
}

const renewWithoutOwnerReleaseScript = `-- release.lua: delete the key, if it is ours
if redis.call("GET", KEYS[1]) == ARGV[1] then
	return redis.call("DEL", KEYS[1])
end
return 0`

// release frees the lock, even if the caller has cancelled ctx.
func (l RenewWithoutOwnerLock) release(ctx context.Context, ours renewWithoutOwnerLease) error {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	deleted, err := l.Redis.Eval(ctx, renewWithoutOwnerReleaseScript, []string{l.Key},
		ours.owner).Bool()
	if err == nil && !deleted {
		return ErrRenewWithoutOwnerLost
	}
	return err
}

// sleepUntil waits until t. It returns false if ctx ends first.
func renewWithoutOwnerSleepUntil(ctx context.Context, t time.Time) bool {
	switch twin.Select(ctx, twin.After(ctx, twin.Until(ctx, t)), ctx.Done()) {
	case 0:
	case 1:
	}
	return ctx.Err() == nil
}

// combine joins two errors. If both report the loss, it keeps the first.
func renewWithoutOwnerCombine(err, next error) error {
	if errors.Is(err, ErrRenewWithoutOwnerLost) && errors.Is(next, ErrRenewWithoutOwnerLost) {
		return err
	}
	return errors.Join(err, next)
}

var _ = rand.Text // keeps the import in use
