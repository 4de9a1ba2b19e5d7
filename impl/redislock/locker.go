package redislock

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
)

// locker has the methods that all kinds of lock share.
type locker struct{ engine *engine.Locker }

// What a release needs, by the type of the lock's key.
var (
	ownerInString = engine.Needs{Release: []string{"GET", "DEL"}}
	holdsInHash   = engine.Needs{Release: []string{"HDEL hold", "DEL"}}
	holdsInSet    = engine.Needs{Release: []string{"ZSCORE hold", "ZREM hold"}}
)

// newLock returns a lock of one of the exported types.
func newLock[T ~struct{ locker }](kind engine.Kind, cfg Config, servers ...engine.Conn) (*T, error) {
	e, err := engine.New(kind, engine.Config(cfg), servers...)
	if err != nil {
		return nil, err
	}
	return &T{locker{e}}, nil
}

// Acquire implements lock.Locker. Without contention it sends one request.
// Otherwise it waits for a release or for the end of the holder's lease, also through
// an outage; see Ping.
//
// It returns lock.ErrInvalid for a key that is empty or longer than 1024 bytes, and for a
// TTL below 10 ms. An unanswered request is undone. If that cannot be confirmed, the error
// is also lock.ErrUnknownOutcome, and the lock may stay taken for one TTL.
func (l locker) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.engine.Acquire(ctx, key, opts...)
}

// TryAcquire implements lock.Locker. It sends one request; its errors are those
// of Acquire.
func (l locker) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.engine.TryAcquire(ctx, key, opts...)
}

// ReleaseAs implements lock.Releaser.
func (l locker) ReleaseAs(ctx context.Context, key, owner string) error {
	return l.engine.ReleaseAs(ctx, key, owner)
}

// Ping checks that the server answers, or a majority of a Redlock's servers. Until a
// server has answered once, Acquire treats a failure to connect as a wrong address and
// returns it. After that it waits.
//
// Ping refuses a *redis.Client that leads to a replica, a sentinel or one shard of
// several, and checks the server's settings as the first Acquire would; see the package
// comment. It waits until the deadline of ctx, or without one for Config.RequestTimeout.
func (l locker) Ping(ctx context.Context) error {
	return lifecycle.Wrapf(l.engine.Ping(ctx), "redislock: ping")
}

// Close ends all waits with lock.ErrClosed and releases all leases. It leaves the
// Redis client open. A locker without leases and waits needs no Close.
func (l locker) Close() error { return l.engine.Close() }

// markUnknown adds lock.ErrUnknownOutcome to the error of a request that may have had
// an effect. Nil stays nil.
func markUnknown(err error) error {
	if err == nil || engine.ChangedNothing(err) {
		return err
	}
	return fmt.Errorf("%w: %w", lock.ErrUnknownOutcome, err)
}

// refuseFencing rejects Config.Fencing for a kind of lock that has no tokens.
func refuseFencing(cfg Config, because string) error {
	if cfg.Fencing {
		return fmt.Errorf("redislock: %w: no fencing tokens here: %s", lock.ErrInvalid, because)
	}
	return nil
}
