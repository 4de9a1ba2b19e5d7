// Package redis is the lock.Open driver for embedded:redis, a test server. Each Open starts a Redis
// inside the process, which ends with Close. Import it for its side effect. The parameters are the
// lock's parameters in drivers/redis.
package redis

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/redisurl"
	"github.com/lockstep-sim/lockstep/impl/embedded/redisd"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func init() { handle.Register("embedded:redis", open) }

func open(ctx context.Context, a lock.Address) (lock.Client, error) {
	server := redisd.InMemory()
	rdb := server.Client()
	closers := []func() error{handle.NoError(server.Close), rdb.Close}
	l, err := redisurl.New(rdb, a.Params)
	if err != nil {
		return handle.Fail(err, closers...)
	}
	return handle.Connect(ctx, l, closers...)
}
