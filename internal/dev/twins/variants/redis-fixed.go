// Code generated from redis-fixed.diff. DO NOT EDIT.

// The Redis lock with a token, but without a watchdog: its lease is fixed
// (lesson fencing/01).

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
	ErrRedisFixedHeld = errors.New("the lock is held")
	// ErrLost means that the lock ended before we released it.
	ErrRedisFixedLost = errors.New("the lock was lost")
)

// Lock describes a lock. Set every field; only Wait may be zero.
type RedisFixedLock struct {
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
//
// Each holder gets a higher token. Send it with every write, and let the
// storage refuse one that is lower than the highest it has seen.
type RedisFixedWork func(ctx context.Context, token int64) error

// lease is what a holder knows.
type redisFixedLease struct {
	owner string    // a random id, and the value of the key
	sent  time.Time // when we sent the request that began the TTL
	token int64
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l RedisFixedLock) Do(ctx context.Context, work RedisFixedWork) (err error) {
	if l.Key == "" || l.TTL <= 0 || l.Poll <= 0 {
		return errors.New("the lock needs a Key, a TTL and a Poll")
	}
	ours, err := l.acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { err = redisFixedCombine(err, l.release(ctx, ours)) }()

	expiry := ours.sent.Add(l.TTL) // counted from before the request
	held, stop := context.WithDeadlineCause(ctx, expiry, ErrRedisFixedLost)
	defer stop()
	err = work(held, ours.token)
	return redisFixedCombine(err, redisFixedLoss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func redisFixedLoss(held context.Context) error {
	if context.Cause(held) == ErrRedisFixedLost {
		return ErrRedisFixedLost
	}
	return nil
}

// acquire tries again and again, until Wait is over.
func (l RedisFixedLock) acquire(ctx context.Context) (redisFixedLease, error) {
	giveUp := time.After(l.Wait)
	for ctx.Err() == nil {
		ours, err := l.try(ctx)
		if err != ErrRedisFixedHeld {
			return ours, err
		}
		select {
		case <-time.After(l.Poll):
		case <-giveUp:
			return redisFixedLease{}, ErrRedisFixedHeld
		case <-ctx.Done():
		}
	}
	return redisFixedLease{}, ctx.Err()
}

// Redis runs a script as one step: no other command comes in between.
// KEYS[1] is the lock, and KEYS[2] the counter from which tokens come.
const redisFixedAcquireScript = `-- acquire.lua: create the key, and return a token
if redis.call("SET", KEYS[1], ARGV[1], "NX", "PX", ARGV[2]) then
	return redis.call("INCR", KEYS[2])
end
return 0`

// try creates the key with an expiry in ms (PX), unless it exists (NX).
// It finishes even if ctx ends, or we might own the lock without knowing.
func (l RedisFixedLock) try(ctx context.Context) (redisFixedLease, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	owner, sent := rand.Text(), time.Now() // a new random id
	keys := []string{l.Key, l.Key + ":token"}
	token, err := l.Redis.Eval(ctx, redisFixedAcquireScript, keys,
		owner, l.TTL.Milliseconds()).Int64()
	if err == nil && token == 0 {
		return redisFixedLease{}, ErrRedisFixedHeld
	}
	return redisFixedLease{owner, sent, token}, err
}

const redisFixedReleaseScript = `-- release.lua: delete the key, if it is ours
if redis.call("GET", KEYS[1]) == ARGV[1] then
	return redis.call("DEL", KEYS[1])
end
return 0`

// release frees the lock, even if the caller has cancelled ctx.
func (l RedisFixedLock) release(ctx context.Context, ours redisFixedLease) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	deleted, err := l.Redis.Eval(ctx, redisFixedReleaseScript, []string{l.Key},
		ours.owner).Bool()
	if err == nil && !deleted {
		return ErrRedisFixedLost
	}
	return err
}

// combine joins two errors. If both report the loss, it keeps the first.
func redisFixedCombine(err, next error) error {
	if errors.Is(err, ErrRedisFixedLost) && errors.Is(next, ErrRedisFixedLost) {
		return err
	}
	return errors.Join(err, next)
}
