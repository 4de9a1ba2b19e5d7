package stage

import (
	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/sim/store/redisstore"
)

// newRedlock connects the client to every server.
func newRedlock(b *redisBackend, c *Client) (lock.Locker, error) {
	var servers []redislock.Client
	for _, n := range b.servers {
		servers = append(servers, b.keep(n.Client(c.Proc)))
	}
	return redislock.NewRedlock(servers, b.config(c))
}

func newReplicated(b *redisBackend, c *Client) (lock.Locker, error) {
	return redislock.NewReplicated(b.client(c), b.x.cfg.waitFor, b.config(c))
}

// client connects to the only server, or to the primary.
func (b *redisBackend) client(c *Client) *redis.Client {
	if b.group != nil {
		return b.keep(b.group.Client(c.Proc))
	}
	return b.keep(b.servers[0].Client(c.Proc))
}

// keep registers rdb to be closed with the backend.
func (b *redisBackend) keep(rdb *redis.Client) *redis.Client {
	b.rdbs = append(b.rdbs, rdb)
	return rdb
}

// replicated reports whether there is a primary with replicas, as opposed to one
// server or independent ones.
func (x *Stage) replicated() bool { return !x.cfg.independent && x.cfg.replicas }

// servers returns the nodes other than sentinels.
func (x *Stage) servers() []string {
	return x.Nodes[:len(x.Nodes)-len(x.sentinels())]
}

func (x *Stage) sentinels() []string {
	if !x.replicated() {
		return nil
	}
	return x.Nodes[len(x.Nodes)-x.cfg.sentinels:]
}

// setUpTopology sets up replication, or a majority vote among independent servers.
func (b *redisBackend) setUpTopology(judge *redisstore.Judge) error {
	if !b.x.replicated() {
		judge.Trust(b.servers...)
		return nil
	}
	cfg := b.x.cfg.group
	cfg.Sentinels = b.x.sentinels()
	var err error
	b.group, err = redisstore.NewGroup(b.servers, judge, cfg)
	return err
}
