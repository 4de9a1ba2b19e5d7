package redislock

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
)

// ErrReplicas means that a grant reached too few replicas and was undone.
var ErrReplicas = errors.New("too few replicas have the grant")

// PipelineClient is a [Client] that can send commands one after the other on one
// connection, which WAIT needs. *redis.Client, *redis.ClusterClient and *redis.Ring are.
//
// A wrapper around the last two must embed the pointer, not redis.UniversalClient, so
// that the lock can find a key's shard. On a cluster any other wrapper is
// lock.ErrUnsafeServer, whatever Config.Accept says; around a Ring it goes unnoticed.
type PipelineClient interface {
	Client
	Pipelined(ctx context.Context, fn func(redis.Pipeliner) error) ([]redis.Cmder, error)
}

// Replicated is a [Mutex] on a primary with replicas whose grants count only when
// a number of the replicas have them: it sends WAIT along with the grant. It
// implements lock.Locker, and its leases implement lock.Renewer.
//
// This makes it less likely that a failover loses the lock, not impossible: WAIT
// does not keep a replica without the grant from being promoted, and it says
// nothing about renewals (https://redis.io/docs/latest/commands/wait/).
type Replicated struct{ locker }

// NewReplicated returns a mutex whose grants must reach the given number of replicas, at
// least one, within half of Config.RequestTimeout. Otherwise the grant is undone, and the
// error is [ErrReplicas]. With Config.Fencing, an attempt on a held lock can also return
// that error. It sends nothing. An invalid setting is lock.ErrInvalid.
func NewReplicated(rdb PipelineClient, replicas int, cfg Config) (*Replicated, error) {
	if replicas < 1 {
		return nil, fmt.Errorf("redislock: %w: %d replicas, there must be at least one", lock.ErrInvalid, replicas)
	}
	conn := engine.NewConn(rdb, cfg.Clock)
	p := replicated{
		Mutex:   engine.Mutex{Conn: conn, Fencing: cfg.Fencing},
		waiting: waitClient{PipelineClient: rdb, replicas: replicas, clk: clock.Or(cfg.Clock)},
	}
	needs := engine.Needs{Wait: true, Release: ownerInString.Release}
	return newLock[Replicated](engine.Kind{Protocol: p, Waiting: engine.InQueue, Needs: needs}, cfg, conn)
}

// replicated implements engine.Protocol. Only its grants wait for replicas.
type replicated struct {
	engine.Mutex
	waiting waitClient
}

// Grant implements engine.Protocol.
func (p replicated) Grant(ctx context.Context, s engine.Spec) (engine.Outcome, error) {
	p.waiting.key = s.Key
	p.Conn = p.Conn.Through(p.waiting)
	return p.Mutex.Grant(ctx, s)
}

// waitClient sends WAIT after every command for one key.
type waitClient struct {
	PipelineClient
	key      string
	replicas int
	clk      clock.Clock
}

// Process implements Client. WAIT counts only the writes of its own connection. It has
// no key, so a client of several shards would send it to any of them.
func (w waitClient) Process(ctx context.Context, cmd redis.Cmder) error {
	server := w.PipelineClient
	switch shard, err := engine.Shard(ctx, server, w.key); {
	case err != nil:
		cmd.SetErr(fmt.Errorf("%w: %w", engine.ErrNotSent, err))
		return cmd.Err()
	case shard != nil:
		server = shard
	}
	var reached *redis.Cmd
	// The write and WAIT go over one connection. Each command gets its own error.
	_, _ = server.Pipelined(ctx, func(p redis.Pipeliner) error {
		_ = p.Process(ctx, cmd)
		reached = p.Do(ctx, "WAIT", w.replicas, w.waitTimeout(ctx).Milliseconds())
		return nil
	})
	if err := cmd.Err(); err != nil {
		return err
	}
	n, err := reached.Int64()
	switch {
	case redis.HasErrorPrefix(err, "UNBLOCKED"):
		cmd.SetErr(fmt.Errorf("%w: WAIT: %w", ErrReplicas, err)) // a failover, which Acquire waits through
	case err != nil:
		// Not wrapped: a refusal of WAIT would look like a refused grant, which is not undone.
		cmd.SetErr(fmt.Errorf("%w: WAIT: %v", ErrReplicas, err))
	case n < int64(w.replicas):
		cmd.SetErr(fmt.Errorf("%w: %d of %d", ErrReplicas, n, w.replicas))
	}
	return cmd.Err()
}

// waitTimeout returns the timeout of WAIT: half of the time that the request has left.
func (w waitClient) waitTimeout(ctx context.Context) time.Duration {
	deadline, ok := ctx.Deadline()
	if !ok {
		return time.Second
	}
	return max(deadline.Sub(w.clk.Now())/2, time.Millisecond)
}
