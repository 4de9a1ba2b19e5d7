package redis

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// skipSilentNodes limits the time for which rdb waits for a node's map of slots. go-redis asks
// one node after another, so a silent one would use up the caller's time.
func skipSilentNodes(rdb *redis.ClusterClient, limit time.Duration) {
	h := &slotsTimeout{limit: limit, seeds: int64(len(rdb.Options().Addrs))}
	rdb.OnNewNode(func(node *redis.Client) {
		h.nodes.Add(1)
		node.AddHook(h)
	})
}

// slotsTimeout is the redis.Hook that all nodes of one client share.
type slotsTimeout struct {
	limit    time.Duration
	seeds    int64
	nodes    atomic.Int64
	failures atomic.Int64 // since the last answer
}

// ProcessHook implements redis.Hook. The last node to be asked has no limit, so that a
// cluster whose nodes are all slow still works.
func (h *slotsTimeout) ProcessHook(next redis.ProcessHook) redis.ProcessHook {
	return func(ctx context.Context, cmd redis.Cmder) error {
		if cmd.Name() != "cluster" { // go-redis sends CLUSTER SHARDS, and CLUSTER SLOTS if that is refused
			return next(ctx, cmd)
		}
		if h.failures.Load()+1 < max(h.seeds, h.nodes.Load()) {
			var cancel context.CancelFunc
			ctx, cancel = clock.Real().WithTimeout(ctx, h.limit)
			defer cancel()
		}
		if err := next(ctx, cmd); err != nil {
			h.failures.Add(1)
			return err
		}
		h.failures.Store(0)
		return nil
	}
}

// DialHook implements redis.Hook.
func (*slotsTimeout) DialHook(next redis.DialHook) redis.DialHook { return next }

// ProcessPipelineHook implements redis.Hook.
func (*slotsTimeout) ProcessPipelineHook(next redis.ProcessPipelineHook) redis.ProcessPipelineHook {
	return next
}
