package backend

import (
	"context"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/impl/embedded/redisd"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
)

func startRedis(_ context.Context, b *Backend, ttl time.Duration) error {
	server, err := redisd.Listen()
	if err != nil {
		return err
	}
	b.onClose(func() error { server.Close(); return nil })
	renew := slicex.Find(redislock.Scripts(), func(s redislock.Script) bool { return s.Name == "renew.lua" })
	b.Connect = func(ctx context.Context) (lock.Locker, error) {
		rdb := server.Client()
		b.onClose(rdb.Close)
		if err := redislock.Load(ctx, rdb); err != nil {
			return nil, err
		}
		return redislock.New(countedRedis{rdb, &b.meter, renew.SHA}, redislock.Config{TTL: ttl})
	}
	return nil
}

// countedRedis is a client whose commands are counted.
type countedRedis struct {
	redislock.Client
	meter *meter
	renew string // the digest of the script that renews a lease
}

// Process implements redislock.Client.
func (c countedRedis) Process(ctx context.Context, cmd redis.Cmder) error {
	args := cmd.Args()
	c.meter.count(len(args) > 1 && args[1] == c.renew)
	return c.Client.Process(ctx, cmd)
}

// Subscribe implements redislock.Client.
func (c countedRedis) Subscribe(ctx context.Context, channels ...string) *redis.PubSub {
	c.meter.count(false)
	return c.Client.Subscribe(ctx, channels...)
}
