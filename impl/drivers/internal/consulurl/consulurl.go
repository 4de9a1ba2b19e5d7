// Package consulurl builds a lock on Consul from the parameters of a URL.
package consulurl

import (
	"context"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/internal/urlopt"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Config reads session, minttl, lockdelay, wait and timeout.
func Config(p *lock.Params) consullock.Config {
	cfg := consullock.Config{
		TTL:            urlopt.Session(p, 0),
		MinTTL:         p.Duration("minttl", 0),
		Wait:           p.Duration("wait", 0),
		RequestTimeout: p.Duration("timeout", 0),
	}
	if p.String("lockdelay", "") == "0s" {
		cfg.LockDelay = consullock.NoLockDelay
	} else {
		cfg.LockDelay = p.Duration("lockdelay", 0)
	}
	return cfg
}

// New makes the lock and makes sure that the server answers, has a leader and knows
// the token.
func New(ctx context.Context, client *api.Client, cfg consullock.Config) (*consullock.Mutex, error) {
	m, err := consullock.New(client, cfg)
	if err != nil {
		return nil, err
	}
	if err := m.Ping(ctx); err != nil {
		_ = m.Close() // the error above says what matters
		return nil, err
	}
	return m, nil
}
