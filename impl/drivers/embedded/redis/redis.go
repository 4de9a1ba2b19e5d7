// Package redis registers embedded:redis with lock.Open. Each Open starts a Redis inside
// the process, which ends with Close. Import it for its side effect. The parameters are
// the lock's parameters in drivers/redis.
package redis

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/embedded/redisd"
	"github.com/lockstep-sim/lockstep/impl/internal/urlopt"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
)

func init() { handle.Register("embedded:redis", open) }

func open(ctx context.Context, a lock.Address) (lock.Client, error) {
	server := redisd.InMemory()
	rdb := server.Client()
	closers := []func() error{handle.NoError(server.Close), rdb.Close}
	l, err := newLocker(rdb, a.Params)
	if err != nil {
		return handle.Fail(err, closers...)
	}
	return handle.Connect(ctx, l, closers...)
}

// newLocker repeats the function of drivers/redis. A shared package would import go-redis,
// which adds two seconds to every build with an empty cache.
func newLocker(rdb redislock.Client, p *lock.Params) (handle.Pinger, error) {
	cfg := redislock.Config{
		TTL:            p.Duration("ttl", 0),
		NoRenew:        !p.Bool("renew", true),
		Poll:           p.Duration("poll", 0),
		RequestTimeout: p.Duration("timeout", 0),
		Fencing:        p.Bool("fencing", false),
	}
	switch kind, err := urlopt.RedisKind(p); {
	case err != nil:
		return nil, err
	case kind == "fair":
		return redislock.NewFair(rdb, cfg)
	case kind == "reentrant":
		return redislock.NewReentrant(rdb, cfg)
	}
	return redislock.New(rdb, cfg)
}
