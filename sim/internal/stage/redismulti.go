package stage

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
)

// multi adapts a multi-lock's constructor for [Kinds]. The multi-lock spans all locks
// of the scenario.
func multi[L lock.Locker](build func(clock.Clock, ...lock.Member) (L, error)) builder {
	return on(inRedis, func(b *redisBackend, c *Client) (lock.Locker, error) {
		one, err := redislock.New(b.client(c), b.config(c))
		if err != nil {
			return nil, err
		}
		var members []lock.Member
		for _, key := range b.x.Locks {
			members = append(members, lock.Member{Locker: one, Name: func(string) string { return key }})
		}
		all, err := build(c.clk, members...)
		return byKey{first: b.x.Locks[0], all: all, one: one}, err
	})
}

// byKey takes all locks when asked for the first key, and a single lock otherwise.
type byKey struct {
	first    string
	all, one lock.Locker
}

// Acquire implements lock.Locker.
func (l byKey) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.of(key).Acquire(ctx, key, opts...)
}

// TryAcquire implements lock.Locker.
func (l byKey) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.of(key).TryAcquire(ctx, key, opts...)
}

func (l byKey) of(key string) lock.Locker {
	if key == l.first {
		return l.all
	}
	return l.one
}
