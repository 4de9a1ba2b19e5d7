package engine

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

const (
	// tryAgainPause is the pause after TRYAGAIN, which a cluster answers while the
	// keys of a script are on their way to another server.
	tryAgainPause = 10 * time.Millisecond
	// lastCall is how long a request may outlast its context. A healthy server
	// answers within it, which saves a clean-up with an unknown outcome.
	lastCall = 20 * time.Millisecond
)

// Conn sends the requests of a protocol.
type Conn struct {
	rdb Client
	clk clock.Clock
	// plain means that rdb is a client of go-redis, whose errors are known.
	plain bool
	// punctual means that rdb observes the deadline of a context.
	punctual bool
	// cluster is set if rdb is a cluster client, or embeds one.
	cluster cluster
}

// NewConn returns a Conn. A nil clock means the real one.
func NewConn(rdb Client, clk clock.Clock) Conn {
	c := Conn{rdb: rdb, clk: clock.Or(clk)}
	c.cluster, _ = rdb.(cluster)
	switch r := rdb.(type) {
	case *redis.Client:
		// A negative ReadTimeout switches all deadlines off.
		c.plain, c.punctual = true, r != nil && r.Options().ContextTimeoutEnabled && r.Options().ReadTimeout >= 0
	case *redis.ClusterClient, *redis.Ring:
		c.plain = true
	}
	return c
}

// Clock returns the clock that limits the requests.
func (c Conn) Clock() clock.Clock { return c.clk }

// Through returns a Conn that sends through a wrapper of c's client.
func (c Conn) Through(wrapper Client) Conn {
	c.rdb = wrapper
	return c
}

// Do sends one command for a claim and waits for the answer, no longer than the
// claim's Timeout. The server executes it at most once, whatever MaxRetries says.
func (c Conn) Do(ctx context.Context, claim Claim, args ...any) *redis.Cmd {
	ctx, cancel := c.clk.WithTimeout(ctx, claim.Timeout)
	defer cancel()
	for {
		cmd := c.send(ctx, args)
		if claim.hasFallback || !hasCode(cmd.Err(), "TRYAGAIN") || c.clk.Sleep(ctx, tryAgainPause) != nil {
			return cmd
		}
	}
}

// send enforces the deadline for a client that ignores it, as go-redis does by
// default. The request then ends in the background, by the client's ReadTimeout.
func (c Conn) send(ctx context.Context, args []any) *redis.Cmd {
	if c.punctual {
		return c.process(ctx, args)
	}
	var cmd *redis.Cmd
	done := c.clk.NewEvent()
	c.clk.Go(func() {
		defer done.Set()
		cmd = c.process(ctx, args)
	})
	if done.Wait(ctx, clock.NoLimit) == nil || done.Wait(context.Background(), lastCall) == nil {
		return cmd
	}
	return redis.NewCmdResult(nil, fmt.Errorf("no answer: %w", ctx.Err()))
}

func (c Conn) process(ctx context.Context, args []any) *redis.Cmd {
	cmd := once{redis.NewCmd(ctx, args...)}
	err := c.rdb.Process(ctx, cmd) // cmd has the error too
	if err == nil || err == redis.Nil {
		return cmd.Cmd
	}
	switch {
	case noServer(err) && errors.Is(err, redis.Nil):
		// Not wrapped: the sentinel's nil would pass for the refusal of a grant.
		cmd.SetErr(errUnknownPrimary)
	case c.plain && err == ctx.Err() && cmd.Val() == nil:
		// go-redis returns the bare error of the context only while it waits for a
		// connection. A read that times out is an error of the network.
		cmd.SetErr(fmt.Errorf("%w: %w", ErrNotSent, err))
	case hasCode(err, "CROSSSLOT"):
		cmd.SetErr(fmt.Errorf("%w: the lock's keys need a common hash tag: %w", lock.ErrInvalid, err))
	case c.cluster != nil && hasCode(err, redirects...):
		// go-redis has given up following them, or the request went to one node.
		cmd.SetErr(reply("TRYAGAIN the slot is moving: " + err.Error()))
	}
	if c.cluster != nil && (!isReply(err) || hasCode(err, redirects...) || hasCode(err, demoted...)) {
		// A dead primary redirects nobody. By itself go-redis looks for the successor
		// once a minute, which is longer than a lease.
		c.cluster.ReloadState(ctx)
	}
	return cmd.Cmd
}

// once is a command that go-redis must not repeat. If only the answer to a grant
// was lost, the repetition would be refused, and the lock would stay taken.
type once struct{ *redis.Cmd }

// NoRetry implements redis.Cmder.
func (once) NoRetry() bool { return true }
