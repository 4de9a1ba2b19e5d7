package engine

import (
	"context"
	"errors"
	"fmt"
	"strings"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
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

// checkRole refuses a server that would turn locks away. HELLO needs no rights. A
// server before Redis 6.2 refuses it in this form, and passes.
func (c Conn) checkRole(ctx context.Context) error {
	answer, err := c.send(ctx, []any{"HELLO"}).Result()
	switch {
	case err != nil && !isReply(err):
		return err
	case field(answer, "mode") == "sentinel":
		return fmt.Errorf("%w: the server is a sentinel: use redis+sentinel:// or a failover client", lock.ErrInvalid)
	case field(answer, "mode") == "cluster" && !c.onlyShard(ctx):
		return fmt.Errorf("%w: the server is a node of a cluster: use redis+cluster:// or a cluster client", lock.ErrInvalid)
	case field(answer, "role") == "replica":
		return errors.New("the server is a replica, and locks need the primary")
	}
	return nil
}

// onlyShard reports whether one primary has all slots, so that a plain client works.
func (c Conn) onlyShard(ctx context.Context) bool {
	info, _ := c.send(ctx, []any{"CLUSTER", "INFO"}).Text()
	return strings.Contains(info, "cluster_size:1\r")
}

// field returns one value of a map reply, which RESP2 sends as a list.
func field(reply any, name string) any {
	switch r := reply.(type) {
	case map[any]any:
		return r[name]
	case []any:
		for i := 0; i+1 < len(r); i += 2 {
			if r[i] == name {
				return r[i+1]
			}
		}
	}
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
