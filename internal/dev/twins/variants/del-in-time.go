// Code generated from del-in-time.diff. DO NOT EDIT.

// WRONG ON PURPOSE. The release asks its own clock whether the lease is
// over, and then sends DEL (lesson redis/02).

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
	ErrDelInTimeHeld = errors.New("the lock is held")
	// ErrLost means that the lock ended before we released it.
	ErrDelInTimeLost = errors.New("the lock was lost")
)

// Lock describes a lock. Set every field; only Wait may be zero.
type DelInTimeLock struct {
	// Redis needs two options. ContextTimeoutEnabled makes it obey our time
	// limits. MaxRetries: -1 stops it from resending a SET after a lost
	// reply: the second SET would mistake our own key for somebody else's.
	Redis *redis.Client

	Key  string        // the lock's name
	TTL  time.Duration // how long a dead holder blocks; try 30 s
	Wait time.Duration // how long to wait for the lock; 0 tries once
	Poll time.Duration // the pause between attempts; try 100 ms
}

// Work runs under the lock. It must stop as soon as ctx ends, which is
// after TTL at the latest. The cause is then ErrLost.
type DelInTimeWork func(ctx context.Context) error

// lease is what a holder knows.
type delInTimeLease struct {
	owner string    // a random id, and the value of the key
	sent  time.Time // when we sent the request that began the TTL
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l DelInTimeLock) Do(ctx context.Context, work DelInTimeWork) (err error) {
	if l.Key == "" || l.TTL <= 0 || l.Poll <= 0 {
		return errors.New("the lock needs a Key, a TTL and a Poll")
	}
	ours, err := l.acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { err = delInTimeCombine(err, l.release(ctx, ours)) }()

	expiry := ours.sent.Add(l.TTL) // counted from before the request
	held, stop := context.WithDeadlineCause(ctx, expiry, ErrDelInTimeLost)
	defer stop()
	err = work(held)
	return delInTimeCombine(err, delInTimeLoss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func delInTimeLoss(held context.Context) error {
	if context.Cause(held) == ErrDelInTimeLost {
		return ErrDelInTimeLost
	}
	return nil
}

// acquire tries again and again, until Wait is over.
func (l DelInTimeLock) acquire(ctx context.Context) (delInTimeLease, error) {
	giveUp := time.After(l.Wait)
	for ctx.Err() == nil {
		ours, err := l.try(ctx)
		if err != ErrDelInTimeHeld {
			return ours, err
		}
		select {
		case <-time.After(l.Poll):
		case <-giveUp:
			return delInTimeLease{}, ErrDelInTimeHeld
		case <-ctx.Done():
		}
	}
	return delInTimeLease{}, ctx.Err()
}

// try creates the key with an expiry in ms (PX), unless it exists (NX).
// It finishes even if ctx ends, or we might own the lock without knowing.
func (l DelInTimeLock) try(ctx context.Context) (delInTimeLease, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	owner, sent := rand.Text(), time.Now() // a new random id
	err := l.Redis.Do(ctx, "SET", l.Key, owner,
		"NX", "PX", l.TTL.Milliseconds()).Err()
	if err == redis.Nil { // the key exists
		return delInTimeLease{}, ErrDelInTimeHeld
	}
	return delInTimeLease{owner, sent}, err
}

// release frees the lock, even if the caller has cancelled ctx.
func (l DelInTimeLock) release(ctx context.Context, ours delInTimeLease) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	if time.Until(ours.sent.Add(l.TTL)) <= 0 { // our lease is over
		return ErrDelInTimeLost
	}
	deleted, err := l.Redis.Do(ctx, "DEL", l.Key).Bool()
	if err == nil && !deleted {
		return ErrDelInTimeLost
	}
	return err
}

// combine joins two errors. If both report the loss, it keeps the first.
func delInTimeCombine(err, next error) error {
	if errors.Is(err, ErrDelInTimeLost) && errors.Is(next, ErrDelInTimeLost) {
		return err
	}
	return errors.Join(err, next)
}
