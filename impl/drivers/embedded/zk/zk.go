// Package zk is the lock.Open driver for embedded:zk, a test server. Each Open starts a ZooKeeper
// inside the process, which ends with Close. Import it for its side effect. Parameters:
//
//	session   the session timeout, 4s; from 100ms to 1h
//	ttl       another name for session
//	timeout   see zklock.Config.RequestTimeout
package zk

import (
	"context"
	"time"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/internal/urlopt"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// placeholderAddr is never dialled. It is numeric, so that the client needs no DNS
// look-up.
const placeholderAddr = "127.0.0.1:2181"

func init() { handle.Register("embedded:zk", open) }

func open(ctx context.Context, a lock.Address) (lock.Client, error) {
	ttl := urlopt.Session(a.Params, 4*time.Second)
	cfg := zklock.Config{RequestTimeout: a.Params.Duration("timeout", 0)}
	if err := a.Params.Err(); err != nil {
		return nil, err
	}
	server := zk.InMemory(zk.Options{
		Tick: 100 * time.Millisecond, MinTimeout: 100 * time.Millisecond, MaxTimeout: time.Hour,
	})
	client, err := zkconn.Dial(ctx, zkconn.Config{
		Servers: []string{placeholderAddr}, Dialer: server.Dial, SessionTimeout: ttl,
	})
	if err != nil {
		return handle.Fail(err, server.Close)
	}
	closers := []func() error{server.Close, handle.NoError(client.Close)}
	m, err := zklock.New(client, cfg)
	if err != nil {
		return handle.Fail(err, closers...)
	}
	return handle.New(m, closers...), nil
}
