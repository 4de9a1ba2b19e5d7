// Package consulurl builds a lock on Consul from the parameters of a URL.
package consulurl

import (
	"context"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/drivers/internal/handle"
	"github.com/lockstep-sim/lockstep/impl/internal/urlopt"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Config reads session, minttl, lockdelay, wait, timeout, fencing and accept.
func Config(p *lock.Params) consullock.Config {
	cfg := consullock.Config{
		TTL:            urlopt.Session(p, 0),
		MinTTL:         p.Duration("minttl", 0),
		Wait:           p.Duration("wait", 0),
		RequestTimeout: p.Duration("timeout", 0),
		Fencing:        p.Bool("fencing", false),
		Accept:         p.Accept(),
	}
	if p.String("lockdelay", "") == "0s" {
		cfg.LockDelay = consullock.NoLockDelay
	} else {
		cfg.LockDelay = p.Duration("lockdelay", 0)
	}
	return cfg
}

// Open returns a client once the server answers, has a leader and accepts the token.
// It calls closer when the client is closed, or at once on failure.
func Open(ctx context.Context, client *api.Client, cfg consullock.Config, closer func()) (lock.Client, error) {
	m, err := consullock.New(client, cfg)
	if err != nil {
		return handle.Fail(err, handle.NoError(closer))
	}
	return handle.Connect(ctx, m, handle.NoError(closer))
}
