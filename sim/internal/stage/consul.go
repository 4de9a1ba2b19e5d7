package stage

import (
	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/store/consulstore"
)

// onConsul adapts a lock's constructor for [Kinds].
func onConsul[L lock.Locker](build func(*api.Client, consullock.Config) (L, error)) builder {
	return on(inConsul, func(store *consulstore.Node, c *Client) (lock.Locker, error) {
		client, err := store.Client(c.Proc)
		if err != nil {
			return nil, err
		}
		cfg := c.x.cfg.consul
		cfg.Clock, cfg.NewOwner, cfg.TTL, cfg.Wait = c.clk, c.newOwner, c.x.cfg.ttl, c.x.cfg.poll
		return build(client, cfg)
	})
}

// newConsul starts one Consul server.
func newConsul(x *Stage, _ assignment) (backend, error) {
	store := consulstore.New(x.newServer(x.Nodes[0]), x.net, x.rec, consulstore.Config{
		Locks: x.Locks, Owner: x.owners.client, MinTTL: x.cfg.consul.MinTTL,
	})
	x.addNode(store)
	return store, nil
}
