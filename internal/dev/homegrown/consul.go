package homegrown

import (
	"context"
	"time"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Consul returns a lock on the key "service/NAME/leader", with a session for each attempt.
func Consul(client *api.Client, cfg Config) lock.Locker {
	return &locker{cfg, func(key, owner string) claim {
		c := &consulClaim{client, cfg, api.KVPair{Key: "service/" + key + "/leader", Value: []byte(owner)}}
		return claim{take: c.take, renew: c.renew, free: c.free}
	}}
}

type consulClaim struct {
	*api.Client
	cfg  Config
	pair api.KVPair
}

func within(ctx context.Context) *api.WriteOptions { return new(api.WriteOptions).WithContext(ctx) }

func (c *consulClaim) take(ctx context.Context) (bool, error) {
	alive, err := c.keepAlive(ctx)
	if err == nil && !alive {
		entry := &api.SessionEntry{
			TTL: c.cfg.TTL.String(), Behavior: api.SessionBehaviorDelete, LockDelay: time.Millisecond,
		}
		if c.cfg.Mistake == SessionWithoutTTL {
			entry.TTL = ""
		}
		c.pair.Session, _, err = c.Session().CreateNoChecks(entry, within(ctx))
	}
	if err != nil {
		return false, err
	}
	ok, _, err := c.KV().Acquire(&c.pair, within(ctx))
	return ok, err
}

func (c *consulClaim) keepAlive(ctx context.Context) (bool, error) {
	if c.pair.Session == "" {
		return false, nil
	}
	entry, _, err := c.Session().Renew(c.pair.Session, within(ctx))
	return entry != nil, err
}

func (c *consulClaim) renew(ctx context.Context) (bool, error) {
	if alive, err := c.keepAlive(ctx); !alive {
		return false, err
	}
	pair, _, err := c.KV().Get(c.pair.Key, new(api.QueryOptions).WithContext(ctx))
	return pair != nil && pair.Session == c.pair.Session, err
}

func (c *consulClaim) free(ctx context.Context) (bool, error) {
	if c.pair.Session == "" {
		return false, nil
	}
	ok, _, err := c.KV().Release(&c.pair, within(ctx))
	if err == nil {
		_, err = c.Session().Destroy(c.pair.Session, within(ctx))
	}
	return ok, err
}
