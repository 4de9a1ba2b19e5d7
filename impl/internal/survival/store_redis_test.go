package survival

import (
	"net"
	"testing"

	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

type redisServers []*realserver.RedisServer

func redisStore(t *testing.T) store { return redisServers{realserver.Redis(t)}.store() }

func redlockStore(t *testing.T) store {
	return redisServers{realserver.Redis(t), realserver.Redis(t), realserver.Redis(t)}.store()
}

func replicaStore(t *testing.T) store {
	primary := realserver.Redis(t)
	replica := primary.Replica(t)
	s := redisServers{primary}.store()
	s.demote = func(t *testing.T) func() {
		switchOver(t, primary, replica)
		return func() { switchOver(t, replica, primary) }
	}
	return s
}

// switchOver lets a primary and its only replica swap roles.
func switchOver(t *testing.T, primary, replica *realserver.RedisServer) {
	primary.Await(t, "OK", "FAILOVER")
	replica.Await(t, "state=online", "INFO", "replication")
	primary.Await(t, "master_link_status:up", "INFO", "replication")
}

func sentinelStore(t *testing.T) store {
	primary := realserver.Redis(t)
	replica := primary.Replica(t)
	sentinel := primary.Sentinel(t)
	s := redisServers{primary}.storeAt(target{Hosts: []string{sentinel.Addr()}, Space: realserver.RedisName})
	s.stall = redisServers{primary, replica}.freeze
	s.handOver = func(t *testing.T) {
		replicate(t, primary, replica)
		sentinel.Await(t, "OK", "SENTINEL", "FAILOVER", realserver.RedisName)
		primary.Await(t, "master_link_status:up", "INFO", "replication")
	}
	return s
}

// replicate waits until the replica has all earlier writes.
func replicate(t *testing.T, primary, replica *realserver.RedisServer) {
	mark := newName()
	primary.Do(t, "SET", mark, mark)
	replica.Await(t, mark, "GET", mark)
}

// redisClusterStore has one shard, so that every failure strikes every key.
func redisClusterStore(t *testing.T) store {
	nodes := realserver.RedisCluster(t, 1)
	primary := nodes[0]
	replica := primary.ClusterReplica(t, nodes)
	s := redisServers{primary}.store()
	both := redisServers{primary, replica}.storeAt(s.at)
	s.stall, s.login = both.stall, both.login
	s.handOver = func(t *testing.T) {
		replica.Do(t, "CLUSTER", "FAILOVER")
		primary.Await(t, "master_link_status:up", "INFO", "replication")
	}
	return s
}

func (rs redisServers) store() store {
	var at target
	for _, r := range rs {
		at.Hosts = append(at.Hosts, r.Addr())
	}
	return rs.storeAt(at)
}

func (rs redisServers) storeAt(at target) store {
	return store{
		at: at, stall: rs.freeze, pair: redisPair,
		data: map[string]planter{
			"string": rs.plant("SET", precious),
			"hash":   rs.plant("HSET", precious, 1),
			"list":   rs.plant("RPUSH", precious),
			"set":    rs.plant("SADD", precious),
			"zset":   rs.plant("ZADD", 1, precious),
		},
		demote: func(t *testing.T) func() {
			host, port, err := net.SplitHostPort(reserve(t))
			must(t, err)
			rs.do(t, "REPLICAOF", host, port)
			return func() { rs.do(t, "REPLICAOF", "NO", "ONE") }
		},
		login: func(t *testing.T) (target, func()) {
			at := at
			at.User, at.Password = newName(), password
			rs.do(t, "ACL", "SETUSER", at.User, "on", ">"+password, "~*", "&*", "+@all")
			return at, func() { rs.do(t, "ACL", "DELUSER", at.User) }
		},
	}
}

func (rs redisServers) do(t *testing.T, command ...any) (answers string) {
	t.Helper()
	for _, r := range rs {
		answers += r.Do(t, command...)
	}
	return answers
}

func (rs redisServers) plant(command string, args ...any) planter {
	return func(tr *trial, _ target, key string) func() string {
		rs.do(tr.T, append([]any{command, key}, args...)...)
		return func() string { return rs.do(tr.T, "DUMP", key) + rs.do(tr.T, "PTTL", key) }
	}
}

func (rs redisServers) freeze(t testing.TB) (thaw func()) {
	var thaws []func()
	for _, r := range rs {
		thaws = append(thaws, r.Freeze(t))
	}
	return func() {
		for _, thaw := range thaws {
			thaw()
		}
	}
}
