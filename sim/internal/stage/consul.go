package stage

import (
	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/store/consulstore"
)

// onConsul adapts a lock's constructor for [Kinds].
func onConsul[L lock.Locker](build func(*api.Client, consullock.Config) (L, error)) builder {
	return on(inConsul, func(b *consulBackend, c *Client) (lock.Locker, error) {
		client, err := b.store.Client(c.Proc)
		if err != nil {
			return nil, err
		}
		cfg := b.x.cfg.consul
		cfg.Clock, cfg.NewOwner, cfg.TTL, cfg.Wait = c.clk, c.newOwner, b.x.cfg.ttl, b.x.cfg.poll
		return build(client, cfg)
	})
}

// consulBackend is one Consul server.
type consulBackend struct {
	x     *Stage
	store *consulstore.Node
}

func newConsul(x *Stage, _ assignment) (backend, error) {
	store := consulstore.New(x.newServer(x.Nodes[0]), x.net, x.rec, consulstore.Config{
		Locks: x.Locks, Owner: x.owners.client, MinTTL: x.cfg.consul.MinTTL,
	})
	x.addNode(store)
	return &consulBackend{x, store}, nil
}
