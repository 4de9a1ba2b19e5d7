package stage

import (
	"strconv"
	"strings"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/etcdlock/antipattern"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/store/etcdstore"
)

// onEtcd adapts a lock's constructor for [Kinds].
func onEtcd[L lock.Locker](build func(etcdlock.Store, etcdlock.Config) (L, error)) builder {
	return on(inEtcd, func(b *etcdBackend, c *Client) (lock.Locker, error) {
		return build(b.store.Client(c.Proc), b.config(c))
	})
}

func (b *etcdBackend) config(c *Client) etcdlock.Config {
	return etcdlock.Config{Clock: c.clk, TTL: b.x.cfg.ttl, NewOwner: c.newOwner, NewLeaseID: b.nextLease}
}

// newSessionKey gives the clients of one service, such as A1 and A2, the same session.
func newSessionKey(b *etcdBackend, c *Client) (lock.Locker, error) {
	service := strings.TrimRight(c.Name, "0123456789")
	if b.sessions[service] == nil {
		b.sessions[service] = new(antipattern.SharedSession)
	}
	return antipattern.NewSessionKey(b.store.Client(c.Proc), b.sessions[service], b.config(c))
}

// etcdBackend is one etcd member.
type etcdBackend struct {
	x     *Stage
	store *etcdstore.Node
	lease etcdlock.LeaseID // the last id handed out

	sessions map[string]*antipattern.SharedSession // by service
}

func newEtcd(x *Stage, d duty) (backend, error) {
	b := &etcdBackend{x: x, sessions: map[string]*antipattern.SharedSession{}}
	b.store = etcdstore.New(x.newServer(d.store), x.net, x.rec, etcdstore.Config{
		Locks: d.locks, Owner: x.owners.client, Registers: x.resourceNames(),
	})
	if !d.data {
		return b, nil
	}
	return b, b.preload()
}

// preload writes the initial values of resources that are kept in etcd.
func (b *etcdBackend) preload() error {
	if b.x.OwnResources() {
		return nil
	}
	for _, r := range b.x.Resources {
		if err := b.store.Put(r.Name, strconv.FormatInt(r.Initial, 10)); err != nil {
			return err
		}
	}
	b.store.Begin()
	return nil
}

func (b *etcdBackend) node(name string) Node {
	if name == b.store.Name() {
		return b.store
	}
	return nil
}

// nextLease numbers the leases; a real client picks random ids.
func (b *etcdBackend) nextLease() etcdlock.LeaseID {
	b.lease++
	return b.lease
}

func (b *etcdBackend) close() {}

func (x *Stage) resourceNames() []string {
	var names []string
	for _, r := range x.Resources {
		names = append(names, r.Name)
	}
	return names
}
