// Code generated from redis3.diff. DO NOT EDIT.

// The third generation of the Redis lock: a script checks the owner
// before it deletes the key. Nothing renews the key yet (lesson redis/02).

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
	ErrRedis3Held = errors.New("the lock is held")
	// ErrLost means that the lock ended before we released it.
	ErrRedis3Lost = errors.New("the lock was lost")
)

// Lock describes a lock. Set every field; only Wait may be zero.
type Redis3Lock struct {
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
type Redis3Work func(ctx context.Context) error

// lease is what a holder knows.
type redis3Lease struct {
	owner string    // a random id, and the value of the key
	sent  time.Time // when we sent the request that began the TTL
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l Redis3Lock) Do(ctx context.Context, work Redis3Work) (err error) {
	if l.Key == "" || l.TTL <= 0 || l.Poll <= 0 {
		return errors.New("the lock needs a Key, a TTL and a Poll")
	}
	ours, err := l.acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { err = redis3Combine(err, l.release(ctx, ours)) }()

	expiry := ours.sent.Add(l.TTL) // counted from before the request
	held, stop := context.WithDeadlineCause(ctx, expiry, ErrRedis3Lost)
	defer stop()
	err = work(held)
	return redis3Combine(err, redis3Loss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func redis3Loss(held context.Context) error {
	if context.Cause(held) == ErrRedis3Lost {
		return ErrRedis3Lost
	}
	return nil
}

// acquire tries again and again, until Wait is over.
func (l Redis3Lock) acquire(ctx context.Context) (redis3Lease, error) {
	giveUp := time.After(l.Wait)
	for ctx.Err() == nil {
		ours, err := l.try(ctx)
		if err != ErrRedis3Held {
			return ours, err
		}
		select {
		case <-time.After(l.Poll):
		case <-giveUp:
			return redis3Lease{}, ErrRedis3Held
		case <-ctx.Done():
		}
	}
	return redis3Lease{}, ctx.Err()
}

// try creates the key with an expiry in ms (PX), unless it exists (NX).
// It finishes even if ctx ends, or we might own the lock without knowing.
func (l Redis3Lock) try(ctx context.Context) (redis3Lease, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	owner, sent := rand.Text(), time.Now() // a new random id
	err := l.Redis.Do(ctx, "SET", l.Key, owner,
		"NX", "PX", l.TTL.Milliseconds()).Err()
	if err == redis.Nil { // the key exists
		return redis3Lease{}, ErrRedis3Held
	}
	return redis3Lease{owner, sent}, err
}

// Redis runs a script as one step: no other command comes in between.
const redis3ReleaseScript = `-- release.lua: delete the key, if it is ours
if redis.call("GET", KEYS[1]) == ARGV[1] then
	return redis.call("DEL", KEYS[1])
end
return 0`

// release frees the lock, even if the caller has cancelled ctx.
func (l Redis3Lock) release(ctx context.Context, ours redis3Lease) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	deleted, err := l.Redis.Eval(ctx, redis3ReleaseScript, []string{l.Key},
		ours.owner).Bool()
	if err == nil && !deleted {
		return ErrRedis3Lost
	}
	return err
}

// combine joins two errors. If both report the loss, it keeps the first.
func redis3Combine(err, next error) error {
	if errors.Is(err, ErrRedis3Lost) && errors.Is(next, ErrRedis3Lost) {
		return err
	}
	return errors.Join(err, next)
}
