package testbed

import (
	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/store/consulstore"
)

// onConsul adapts a lock's constructor for [Kinds].
func onConsul[L lock.Locker](build func(*api.Client, consullock.Config) (L, error)) builder {
	return on(inConsul, func(b *consulBackend, c *Client) (lock.Locker, error) {
		client, err := b.client(c)
		if err != nil {
			return nil, err
		}
		cfg := c.x.cfg.consul
		cfg.Clock, cfg.NewOwner, cfg.TTL, cfg.Wait = c.clk, c.newOwner, c.x.cfg.ttl, c.x.cfg.poll
		if c.x.LockChoosesDelay {
			cfg.LockDelay = 0
		}
		return build(client, cfg)
	})
}

// consulBackend is one Consul server.
type consulBackend struct {
	*consulstore.Node
	sessions map[string]*consulstore.SharedSession // by service
}

func (b *consulBackend) client(c *Client) (*api.Client, error) {
	if !c.x.cfg.shareSession {
		return b.Client(c.Proc)
	}
	service := instance(c.Name)
	if b.sessions[service] == nil {
		b.sessions[service] = new(consulstore.SharedSession)
	}
	return b.SharingClient(c.Proc, b.sessions[service])
}

// newConsul starts one Consul server.
func newConsul(x *Testbed, d assignment) (backend, error) {
	store := consulstore.New(x.newServer(x.Nodes[0]), x.net, x.rec, consulstore.Config{
		Locks: x.Locks, Owner: x.owners.client, MinTTL: x.cfg.consul.MinTTL, Cluster: x.clusterTiming(d),
	})
	x.addNode(store)
	return &consulBackend{store, map[string]*consulstore.SharedSession{}}, nil
}
