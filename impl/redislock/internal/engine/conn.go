package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

const (
	// tryAgainPause is the pause after TRYAGAIN, which a cluster returns while the keys of
	// a script migrate to another server.
	tryAgainPause = 10 * time.Millisecond
	// replyGrace is how long a request waits for its reply after its context has ended. A
	// healthy server replies within it, which saves a clean-up with an unknown outcome.
	replyGrace = 20 * time.Millisecond
)

// Conn sends commands and scripts through one client, with a timeout and at most once.
type Conn struct {
	rdb Client
	clk clock.Clock
	// unwrapped means that rdb is a client of go-redis itself, whose errors are known.
	unwrapped bool
	// honorsDeadline means that rdb returns when the deadline of a context passes.
	honorsDeadline bool
	// cluster is set if rdb is a cluster client, or embeds one.
	cluster cluster
	// pool is set if rdb can count its idle connections without asking a server.
	pool pool
	// addr is set if rdb is one shard of a cluster client or a Ring.
	addr string
	// admissions is set in the Conns of a Locker that checks its servers, and index is the place among them.
	admissions *admissions
	index      int
}

type pool interface{ PoolStats() *redis.PoolStats }

// NewConn returns a Conn. A nil clock means the real one.
func NewConn(rdb Client, clk clock.Clock) Conn {
	c := Conn{rdb: rdb, clk: clock.Or(clk)}
	c.cluster, _ = rdb.(cluster)
	if c.cluster == nil {
		c.pool, _ = rdb.(pool)
	}
	switch r := rdb.(type) {
	case *redis.Client:
		// A negative ReadTimeout switches all deadlines off.
		c.unwrapped, c.honorsDeadline = true, r != nil && r.Options().ContextTimeoutEnabled && r.Options().ReadTimeout >= 0
	case *redis.ClusterClient, *redis.Ring:
		c.unwrapped = true
	}
	return c
}

// cancelable returns a Conn whose requests also end when their context is canceled, which
// go-redis ignores.
func (c Conn) cancelable() Conn {
	c.honorsDeadline = false
	return c
}

// Through returns a Conn that sends through a wrapper of c's client.
func (c Conn) Through(wrapper Client) Conn {
	c.rdb = wrapper
	return c
}

// Do sends one command and waits at most s.Timeout for the reply. It repeats the command only
// if a moving slot or a demoted primary has kept it from taking effect, regardless of MaxRetries.
func (c Conn) Do(ctx context.Context, s Spec, args ...any) *redis.Cmd {
	ctx, cancel := c.clk.WithTimeout(ctx, s.Timeout)
	defer cancel()
	for {
		cmd := c.sendToPrimary(ctx, args)
		err := cmd.Err()
		again := keyLeft(err) || SlotMoving(err) && !s.failFast
		if !again || c.clk.Sleep(ctx, tryAgainPause) != nil {
			return cmd
		}
	}
}

// sendToPrimary repeats a command at once while the reply is READONLY. After a switchover, all idle
// connections lead to the old primary, and go-redis closes one for each such reply. If a new
// connection is refused too, there is no primary yet, and sendToPrimary returns that refusal.
func (c Conn) sendToPrimary(ctx context.Context, args []any) *redis.Cmd {
	cmd := c.send(ctx, args)
	if !hasCode(cmd.Err(), "READONLY") {
		return cmd
	}
	left := 1
	if c.pool != nil {
		stats := c.pool.PoolStats()
		left += int(stats.IdleConns)
		if stats.PipelineStats != nil { // a grant with WAIT is a pipeline, and those have their own pool
			left += int(stats.PipelineStats.IdleConns)
		}
	}
	for ; left > 0 && hasCode(cmd.Err(), "READONLY") && ctx.Err() == nil; left-- {
		cmd = c.send(ctx, args)
	}
	return cmd
}

// send enforces the deadline for a client that ignores it, as go-redis does by
// default. The request then ends in the background, by the client's ReadTimeout.
func (c Conn) send(ctx context.Context, args []any) *redis.Cmd {
	if c.honorsDeadline {
		return c.process(ctx, args)
	}
	var cmd *redis.Cmd
	done := c.clk.NewEvent()
	c.clk.Go(func() {
		defer done.Set()
		cmd = c.process(ctx, args)
	})
	if done.Wait(ctx, clock.NoLimit) == nil || done.Wait(context.Background(), replyGrace) == nil {
		return cmd
	}
	return redis.NewCmdResult(nil, fmt.Errorf("no answer: %w", ctx.Err()))
}

func (c Conn) process(ctx context.Context, args []any) *redis.Cmd {
	cmd := noRetry{redis.NewCmd(ctx, args...)}
	err := cmp.Or(c.rdb.Process(ctx, cmd), cmd.Err()) // an asynchronous AutoPipeliner waits for the reply in Err
	if err == nil || err == redis.Nil {
		return cmd.Cmd
	}
	switch {
	case noServer(err) && errors.Is(err, redis.Nil):
		// Not wrapped: the sentinel's nil would look like a refused SET NX.
		cmd.SetErr(errUnknownPrimary)
	case c.unwrapped && err == ctx.Err() && cmd.Val() == nil:
		// go-redis returns the bare error of the context only while it waits for a
		// connection. A read that times out is an error of the network.
		cmd.SetErr(fmt.Errorf("%w: %w", ErrNotSent, err))
	case hasCode(err, "CROSSSLOT"):
		cmd.SetErr(fmt.Errorf("%w: the lock's keys need a common hash tag: %w", lock.ErrInvalid, err))
	case c.cluster != nil && hasCode(err, redirects...):
		// go-redis has given up following them, or the request went to one node.
		cmd.SetErr(clientReply("TRYAGAIN the slot is moving: " + err.Error()))
	}
	if c.cluster != nil && (!isReply(err) || hasCode(err, redirects...) || hasCode(err, demoted...)) {
		// A dead primary sends no redirect. By itself go-redis reloads the slots only once a
		// minute, which is longer than a lease.
		c.cluster.ReloadState(ctx)
	}
	return cmd.Cmd
}

// noRetry is a command that go-redis must not retry. If only the reply to a grant was lost,
// the retry would be refused, and the lock would stay taken.
type noRetry struct{ *redis.Cmd }

// NoRetry implements redis.Cmder.
func (noRetry) NoRetry() bool { return true }
