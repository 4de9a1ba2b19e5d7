package engine

import (
	"context"
	"strings"

	"github.com/redis/go-redis/v9"
)

// Ping checks that conn's server answers and can store locks.
func (e *Engine) Ping(ctx context.Context, conn Conn) error {
	if _, limited := ctx.Deadline(); !limited {
		var cancel context.CancelFunc
		ctx, cancel = e.clk.WithTimeout(ctx, e.cfg.RequestTimeout)
		defer cancel()
	}
	conn.punctual = false // no client observes a cancellation
	// A lock does not need the right to ping.
	err := conn.send(ctx, []any{"PING"}).Err()
	if err != nil && !(hasCode(err, "NOPERM") && strings.Contains(err.Error(), "'ping'")) {
		return err
	}
	if _, direct := conn.rdb.(*redis.Client); direct {
		if err := conn.checkRole(ctx); err != nil {
			return err
		}
	}
	e.keeper.Reached()
	return nil
}

// Preload puts scripts into the cache of a single server, as far as it allows. A release
// whose NOSCRIPT reply is lost has released nothing.
func (c Conn) Preload(ctx context.Context, sources ...string) {
	if _, direct := c.rdb.(*redis.Client); !direct {
		return
	}
	c.punctual = false // as in Ping
	for _, source := range sources {
		if c.Do(ctx, Claim{Timeout: defaultRequestTimeout}, "SCRIPT", "LOAD", source).Err() != nil {
			return
		}
	}
}
