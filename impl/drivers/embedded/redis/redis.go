// Package redis registers embedded:redis with lock.Open: a Redis inside the
// process, made by every Open anew and gone with its Close. It is imported for
// that effect alone. The parameters are those of package drivers/redis for the
// lock.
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
	return redisurl.Open(ctx, rdb, a.Params, handle.NoError(server.Close), rdb.Close)
}
