// Code generated from setnx-defer.diff. DO NOT EDIT.

// WRONG ON PURPOSE. A deferred function deletes a key that got no expiry,
// but a crash runs no such function (lesson redis/01).

package variants

import (
	"cmp"
	"context"
	"crypto/rand" // rand.Text needs Go 1.24
	"errors"
	"math"
	"time"

	"github.com/redis/go-redis/v9"
)

var (
	// ErrHeld means that no try within Wait found the lock free. If ctx
	// ends first, even on a busy lock, you get the error of ctx instead.
	ErrSetnxDeferHeld = errors.New("the lock is held")
	// ErrLost means that the lock ended before we released it.
	ErrSetnxDeferLost = errors.New("the lock was lost")
)

// Lock describes a lock. Set every field; only Wait may be zero.
type SetnxDeferLock struct {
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
type SetnxDeferWork func(ctx context.Context) error

// lease is what a holder knows.
type setnxDeferLease struct {
	owner string    // a random id, and the value of the key
	sent  time.Time // when we sent the request that began the TTL
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l SetnxDeferLock) Do(ctx context.Context, work SetnxDeferWork) (err error) {
	if l.Key == "" || l.TTL <= 0 || l.Poll <= 0 {
		return errors.New("the lock needs a Key, a TTL and a Poll")
	}
	ours, err := l.acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { err = setnxDeferCombine(err, l.release(ctx, ours)) }()

	expiry := ours.sent.Add(l.TTL) // counted from before the request
	held, stop := context.WithDeadlineCause(ctx, expiry, ErrSetnxDeferLost)
	defer stop()
	err = work(held)
	return setnxDeferCombine(err, setnxDeferLoss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func setnxDeferLoss(held context.Context) error {
	if context.Cause(held) == ErrSetnxDeferLost {
		return ErrSetnxDeferLost
	}
	return nil
}

// acquire tries again and again, until Wait is over.
func (l SetnxDeferLock) acquire(ctx context.Context) (setnxDeferLease, error) {
	giveUp := time.After(l.Wait)
	for ctx.Err() == nil {
		ours, err := l.try(ctx)
		if err != ErrSetnxDeferHeld {
			return ours, err
		}
		select {
		case <-time.After(l.Poll):
		case <-giveUp:
			return setnxDeferLease{}, ErrSetnxDeferHeld
		case <-ctx.Done():
		}
	}
	return setnxDeferLease{}, ctx.Err()
}

// try creates the key unless it exists, and then sets its expiry.
// It finishes even if ctx ends, or we might own the lock without knowing.
func (l SetnxDeferLock) try(ctx context.Context) (setnxDeferLease, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	owner, sent := rand.Text(), time.Now() // a new random id
	created, err := l.Redis.Do(ctx, "SETNX", l.Key, owner).Bool()
	if !created {
		return setnxDeferLease{}, cmp.Or(err, ErrSetnxDeferHeld)
	}
	defer func() {
		if err != nil { // the key may have no TTL
			l.Redis.Del(context.WithoutCancel(ctx), l.Key)
		}
	}()
	seconds := math.Ceil(l.TTL.Seconds())
	err = l.Redis.Do(ctx, "EXPIRE", l.Key, seconds).Err()
	return setnxDeferLease{owner, sent}, err
}

// release frees the lock, even if the caller has cancelled ctx.
func (l SetnxDeferLock) release(ctx context.Context, ours setnxDeferLease) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	deleted, err := l.Redis.Do(ctx, "DEL", l.Key).Bool()
	if err == nil && !deleted {
		return ErrSetnxDeferLost
	}
	return err
}

// combine joins two errors. If both report the loss, it keeps the first.
func setnxDeferCombine(err, next error) error {
	if errors.Is(err, ErrSetnxDeferLost) && errors.Is(next, ErrSetnxDeferLost) {
		return err
	}
	return errors.Join(err, next)
}
