package antipattern

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
)

// CountFromReply is WRONG: it starts counting a new lease when the reply arrives.
// Redis started when it executed the request, so the holder outlives its key by the
// time that the reply took. Instead: read the clock before sending the request.
//
// It implements lock.Locker.
type CountFromReply struct {
	*engine.Engine
	clk clock.Clock
}

// NewCountFromReply takes the arguments of redislock.New.
func NewCountFromReply(rdb redislock.Client, cfg redislock.Config) (*CountFromReply, error) {
	e, err := newEngine(rdb, cfg, engine.Kind{Protocol: correct(rdb, cfg), Waiting: engine.InQueue})
	if err != nil {
		return nil, err
	}
	return &CountFromReply{e, clock.Or(cfg.Clock)}, nil
}

// Acquire implements lock.Locker.
func (c *CountFromReply) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return c.fromNow(c.Engine.Acquire(ctx, key, opts...))
}

// TryAcquire implements lock.Locker.
func (c *CountFromReply) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return c.fromNow(c.Engine.TryAcquire(ctx, key, opts...))
}

func (c *CountFromReply) fromNow(lease lock.Lease, err error) (lock.Lease, error) {
	if l, ok := lease.(*engine.Lease); ok {
		l.Extend(c.clk.Now().Add(engine.SpecOf(l).TTL)) // the mistake
	}
	return lease, err
}
