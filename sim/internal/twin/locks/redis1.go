// Code generated from impl/plain/internal/redis1/lock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/redis1/lock.go:6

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
	ErrRedis1Held = twin.ErrHeld
	// ErrLost means that the lock ended before we released it.
	ErrRedis1Lost = twin.ErrLost
)

// Lock describes a lock. Set every field; only Wait may be zero.
type Redis1Lock struct {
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
type Redis1Work func(ctx context.Context) error

// lease is what a holder knows.
type redis1Lease struct {
	owner string    // a random id, and the value of the key
	sent  time.Time // when we sent the request that began the TTL
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l Redis1Lock) Do(ctx context.Context, work Redis1Work) (err error) {
	if l.Key == "" || l.TTL <= 0 || l.Poll <= 0 {
		return errors.New("the lock needs a Key, a TTL and a Poll")
	}
	ours, err := l.acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { err = redis1Combine(err, l.release(ctx, ours)) }()

	expiry := ours.sent.Add(l.TTL) // counted from before the request
	held, stop := twin.WithDeadlineCause(ctx, expiry, ErrRedis1Lost)
	defer stop()
	err = work(held)
	return redis1Combine(err, redis1Loss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func redis1Loss(held context.Context) error {
	if context.Cause(held) == ErrRedis1Lost {
		return ErrRedis1Lost
	}
	return nil
}

// acquire tries again and again, until Wait is over.
func (l Redis1Lock) acquire(ctx context.Context) (redis1Lease, error) {
	giveUp := twin.After(ctx, l.Wait)
	for ctx.Err() == nil {
		ours, err := l.try(ctx)
		if err != ErrRedis1Held {
			return ours, err
		}
		switch twin.Select(ctx, twin.After(ctx, l.Poll), giveUp, ctx.Done()) {
		case 0:
		case 1:
			return redis1Lease{}, ErrRedis1Held
		case 2:
		}
	}
	return redis1Lease{}, ctx.Err()
}

// try creates the key unless it exists, and then sets its expiry.
// It finishes even if ctx ends, or we might own the lock without knowing.
func (l Redis1Lock) try(ctx context.Context) (redis1Lease, error) {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	owner, sent := twin.Text(ctx), twin.Now(ctx) // a new random id
	created, err := l.Redis.Do(ctx, "SETNX", l.Key, owner).Bool()
	if !created {
		return redis1Lease{}, cmp.Or(err, ErrRedis1Held)
	}
	seconds := math.Ceil(l.TTL.Seconds())
	err = l.Redis.Do(ctx, "EXPIRE", l.Key, seconds).Err()
	return redis1Lease{owner, sent}, err
}

// release frees the lock, even if the caller has cancelled ctx.
func (l Redis1Lock) release(ctx context.Context, ours redis1Lease) error {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	deleted, err := l.Redis.Do(ctx, "DEL", l.Key).Bool()
	if err == nil && !deleted {
		return ErrRedis1Lost
	}
	return err
}

// combine joins two errors. If both report the loss, it keeps the first.
func redis1Combine(err, next error) error {
	if errors.Is(err, ErrRedis1Lost) && errors.Is(next, ErrRedis1Lost) {
		return err
	}
	return errors.Join(err, next)
}

var _ = rand.Text // keeps the import in use
