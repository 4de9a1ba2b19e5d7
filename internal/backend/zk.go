package backend

import (
	"context"
	"time"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// The bounds of the embedded server's sessions. Those of a real one are 4 s and
// 40 s by default.
const (
	zkTick       = 100 * time.Millisecond
	zkMaxTimeout = time.Hour
)

func startZK(_ context.Context, b *Backend, ttl time.Duration) error {
	server, err := zk.Listen(zk.Options{Tick: zkTick, MinTimeout: zkTick, MaxTimeout: zkMaxTimeout})
	if err != nil {
		return err
	}
	b.onClose(server.Close)
	b.Traffic = func() Traffic { return zkTraffic(server.Requests()) }
	b.Connect = func(ctx context.Context) (lock.Locker, error) {
		client, err := zkconn.Dial(ctx, zkconn.Config{Servers: []string{server.Addr()}, SessionTimeout: ttl})
		if err != nil {
			return nil, err
		}
		b.onClose(func() error { client.Close(); return nil })
		return b.own(zklock.New(client, zklock.Config{}))
	}
	return nil
}

// zkTraffic sums the server's counts, which leave out pings. The lock confirms its session
// with Sync, so those count as renewals.
func zkTraffic(counts map[state.Op]int) Traffic {
	traffic := Traffic{Renewals: int64(counts[state.OpSync])}
	for _, n := range counts {
		traffic.Requests += int64(n)
	}
	return traffic
}
