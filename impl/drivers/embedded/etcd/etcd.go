// Package etcd is the lock.Open driver for embedded:etcd, a test server. Each Open starts a real
// etcd inside the process, which ends with Close. Import it for its side effect. Parameters:
//
//	session   the lease of the session in whole seconds, 10s
//	ttl       another name for session
//	timeout   see etcdlock.Config.RequestTimeout
package etcd

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/embedded/etcd"
	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/internal/urlopt"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func init() { handle.Register("embedded:etcd", open) }

func open(ctx context.Context, a lock.Address) (lock.Client, error) {
	cfg := etcdlock.Config{
		TTL:            urlopt.Session(a.Params, 0),
		RequestTimeout: a.Params.Duration("timeout", 0),
	}
	if err := a.Params.Err(); err != nil {
		return nil, err
	}
	if _, err := cfg.WithDefaults(); err != nil {
		return nil, err // before starting a server
	}
	server, err := etcd.Start(ctx)
	if err != nil {
		return nil, err
	}
	client, err := server.NewClient()
	if err != nil {
		return handle.Fail(err, server.Close)
	}
	l, err := etcdlock.New(client, cfg)
	if err != nil {
		return handle.Fail(err, server.Close, client.Close)
	}
	return handle.New(l, server.Close, client.Close), nil
}
