// Code generated from no-timer.diff. DO NOT EDIT.

// WRONG ON PURPOSE. The holder stops only when Redis says that the key is
// not its own (lesson redis/05).

package variants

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
	ErrNoTimerHeld = errors.New("the lock is held")
	// ErrLost means that the lock ended before we released it.
	ErrNoTimerLost = errors.New("the lock was lost")
)

// Lock describes a lock. Set every field; only Wait may be zero.
type NoTimerLock struct {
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
type NoTimerWork func(ctx context.Context) error

// lease is what a holder knows.
type noTimerLease struct {
	owner string    // a random id, and the value of the key
	sent  time.Time // when we sent the request that began the TTL
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l NoTimerLock) Do(ctx context.Context, work NoTimerWork) (err error) {
	if l.Key == "" || l.TTL <= 0 || l.Poll <= 0 {
		return errors.New("the lock needs a Key, a TTL and a Poll")
	}
	ours, err := l.acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { err = noTimerCombine(err, l.release(ctx, ours)) }()

	held, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	go l.watchdog(held, ours, func() { stop(ErrNoTimerLost) })
	err = work(held)
	return noTimerCombine(err, noTimerLoss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func noTimerLoss(held context.Context) error {
	if context.Cause(held) == ErrNoTimerLost {
		return ErrNoTimerLost
	}
	return nil
}

// acquire tries again and again, until Wait is over.
func (l NoTimerLock) acquire(ctx context.Context) (noTimerLease, error) {
	giveUp := time.After(l.Wait)
	for ctx.Err() == nil {
		ours, err := l.try(ctx)
		if err != ErrNoTimerHeld {
			return ours, err
		}
		select {
		case <-time.After(l.Poll):
		case <-giveUp:
			return noTimerLease{}, ErrNoTimerHeld
		case <-ctx.Done():
		}
	}
	return noTimerLease{}, ctx.Err()
}

// try creates the key with an expiry in ms (PX), unless it exists (NX).
// It finishes even if ctx ends, or we might own the lock without knowing.
func (l NoTimerLock) try(ctx context.Context) (noTimerLease, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	owner, sent := rand.Text(), time.Now() // a new random id
	err := l.Redis.Do(ctx, "SET", l.Key, owner,
		"NX", "PX", l.TTL.Milliseconds()).Err()
	if err == redis.Nil { // the key exists
		return noTimerLease{}, ErrNoTimerHeld
	}
	return noTimerLease{owner, sent}, err
}

// watchdog renews the key every third of its TTL, until ctx ends. It
// calls lost if the key is gone.
// After any other error, the next try may still be in time.
func (l NoTimerLock) watchdog(ctx context.Context, ours noTimerLease, lost func()) {
	for noTimerSleepUntil(ctx, ours.sent.Add(l.TTL/3)) {
		ours.sent = time.Now()
		err := l.renew(ctx, ours)
		if err == ErrNoTimerLost {
			lost()
			return
		}
	}
}

const noTimerRenewScript = `-- renew.lua: restart the TTL, if the key is ours
if redis.call("GET", KEYS[1]) == ARGV[1] then
	return redis.call("PEXPIRE", KEYS[1], ARGV[2])
end
return 0`

func (l NoTimerLock) renew(ctx context.Context, ours noTimerLease) error {
	ctx, cancel := context.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	renewed, err := l.Redis.Eval(ctx, noTimerRenewScript, []string{l.Key},
		ours.owner, l.TTL.Milliseconds()).Bool()
	if err == nil && !renewed {
		return ErrNoTimerLost
	}
	return err
}

const noTimerReleaseScript = `-- release.lua: delete the key, if it is ours
if redis.call("GET", KEYS[1]) == ARGV[1] then
	return redis.call("DEL", KEYS[1])
end
return 0`

// release frees the lock, even if the caller has cancelled ctx.
func (l NoTimerLock) release(ctx context.Context, ours noTimerLease) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	deleted, err := l.Redis.Eval(ctx, noTimerReleaseScript, []string{l.Key},
		ours.owner).Bool()
	if err == nil && !deleted {
		return ErrNoTimerLost
	}
	return err
}

// sleepUntil waits until t. It returns false if ctx ends first.
func noTimerSleepUntil(ctx context.Context, t time.Time) bool {
	select {
	case <-time.After(time.Until(t)):
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

// combine joins two errors. If both report the loss, it keeps the first.
func noTimerCombine(err, next error) error {
	if errors.Is(err, ErrNoTimerLost) && errors.Is(next, ErrNoTimerLost) {
		return err
	}
	return errors.Join(err, next)
}
