package drivers_test

import (
	"net"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// cluster has two primaries. The keys b, c, f and g belong to the first, a to the second.
type cluster struct {
	first, second *realserver.RedisServer
	replica       *realserver.RedisServer // of the first
	url           string
}

func TestOpen_cluster(t *testing.T) {
	t.Parallel()
	nodes := realserver.RedisCluster(t, 2)
	c := cluster{nodes[0], nodes[1], nodes[0].ClusterReplica(t, nodes), "redis+cluster://" + nodes[0].Addr() + "," + nodes[1].Addr() + untimed}
	refuses(t, "redis://"+c.first.Addr(), "use redis+cluster://")
	c.first.Do(t, "ACL", "SETUSER", "app", "on", ">s3cret", "+@all", "-cluster", "~*")
	refuses(t, "redis+cluster://app:s3cret@"+c.first.Addr(), "NOPERM")
	t.Run("documented ACL", func(t *testing.T) {
		for _, node := range []*realserver.RedisServer{c.first, c.second, c.replica} { // PING goes to any of them
			node.Do(t, documentedACL(t, "a cluster", "tokens", "other kinds")...)
		}
		url := strings.Replace(c.url, "://", "://app:s3cret@", 1) + "&prefix=lock:&fencing=true&kind=reentrant"
		must(t, start(t, open(t, url), "job")().Release(t.Context()))
	})
	t.Run("across nodes", c.acrossNodes)
	t.Run("odd braces", c.oddBraces)
	t.Run("client that reads from replicas", c.readOnly)
	t.Run("migration", c.migration)
	t.Run("failover", c.failover)
}

func TestOpen_clusterOfOneShard(t *testing.T) {
	t.Parallel()
	start(t, open(t, "redis://"+realserver.RedisCluster(t, 1)[0].Addr()), "job")()
}

func handOver(t *testing.T, lease lock.Lease, granted func() lock.Lease) {
	t.Helper()
	must(t, lease.Release(t.Context()))
	must(t, granted().Release(t.Context()))
}

// The waiters' one connection leads to the first node, and hears the second's release.
func (c cluster) acrossNodes(t *testing.T) {
	for _, kind := range []string{"mutex", "reentrant", "fair"} {
		holder, waiter := open(t, c.url+"&fencing=true&kind="+kind), open(t, c.url+"&fencing=true&kind="+kind)
		a, b := start(t, holder, "a")(), start(t, holder, "b")()
		nextB := start(t, waiter, "b")
		c.first.Await(t, "{b}:released", "PUBSUB", "CHANNELS")
		nextA := start(t, waiter, "a")
		c.first.Await(t, "{a}:released", "PUBSUB", "CHANNELS")
		c.second.Await(t, "1", "EXISTS", "{a}:waiters", "{a}:queue")
		handOver(t, a, nextA)
		handOver(t, b, nextB)
		c.first.Await(t, "[]", "PUBSUB", "CHANNELS")
	}
}

func (c cluster) oddBraces(t *testing.T) {
	holder, waiter := open(t, c.url), open(t, c.url)
	pin := start(t, holder, "b")() // keeps the waiters' connection on the first node
	defer handOver(t, pin, start(t, waiter, "b"))
	c.first.Await(t, "{b}:released", "PUBSUB", "CHANNELS")
	for _, key := range []string{"{x}y", "x{y", "{{x}}", "z}y", "{}x", "x}{"} {
		lease, granted := start(t, holder, key)(), start(t, waiter, key)
		c.first.Await(t, key, "PUBSUB", "CHANNELS")
		handOver(t, lease, granted)
	}
	// Other keys of the same locker keep their line.
	lease, granted := start(t, holder, "{b}later")(), start(t, waiter, "{b}later")
	c.first.Await(t, "1", "ZCARD", "{b}later:waiters")
	handOver(t, lease, granted)
	if _, err := open(t, c.url+"&fencing=true").Acquire(t.Context(), "z}y"); !redis.HasErrorPrefix(err, "CROSSSLOT") {
		t.Errorf("Acquire with a counter in another slot = %v, want CROSSSLOT", err)
	}
}

// A lagging replica would tell the waiter again and again that the lock is free.
func (c cluster) readOnly(t *testing.T) {
	rdb := redis.NewClusterClient(&redis.ClusterOptions{Addrs: []string{c.first.Addr()}, ReadOnly: true})
	defer rdb.Close()
	m, err := redislock.New(rdb, redislock.Config{TTL: time.Hour, Poll: time.Hour})
	must(t, err)
	must(t, m.Ping(t.Context()))
	lease, granted := start(t, m, "g")(), start(t, m, "g")
	c.first.Await(t, "1", "ZCARD", "{g}:waiters")
	handOver(t, lease, granted)
	if stats := c.replica.Do(t, "INFO", "commandstats"); strings.Contains(stats, "_pttl") || strings.Contains(stats, "_eval") {
		t.Errorf("the replica was asked about the lock:\n%s", stats)
	}
}

func (c cluster) migration(t *testing.T) {
	plain, fenced := open(t, c.url), open(t, c.url+"&fencing=true")
	lease, granted := start(t, plain, "c")(), start(t, plain, "c")
	c.first.Await(t, "1", "ZCARD", "{c}:waiters")
	slot, from, to := c.first.Do(t, "CLUSTER", "KEYSLOT", "c"), c.first.Do(t, "CLUSTER", "MYID"), c.second.Do(t, "CLUSTER", "MYID")
	host, port, _ := net.SplitHostPort(c.second.Addr())
	c.second.Do(t, "CLUSTER", "SETSLOT", slot, "IMPORTING", from)
	c.first.Do(t, "CLUSTER", "SETSLOT", slot, "MIGRATING", to)
	c.first.Do(t, "MIGRATE", host, port, "c", 0, 30000)

	// The lock has moved and its line has not. A plain mutex does without the line.
	c.first.Do(t, "CONFIG", "RESETSTAT")
	handOver(t, lease, granted)
	if stats := c.first.Do(t, "INFO", "errorstats"); regexp.MustCompile(`TRYAGAIN:count=\d\d`).MatchString(stats) {
		t.Errorf("two releases waited for the line:\n%s", stats)
	}

	// A fenced one needs both of its keys, and waits.
	c.first.Do(t, "MIGRATE", host, port, "{c}:waiters", 0, 30000)
	c.second.Do(t, "CONFIG", "RESETSTAT")
	granted = start(t, fenced, "c")
	c.second.Await(t, "TRYAGAIN", "INFO", "errorstats")
	c.second.Do(t, "CLUSTER", "SETSLOT", slot, "NODE", to)
	c.first.Do(t, "CLUSTER", "SETSLOT", slot, "NODE", to)
	must(t, granted().Release(t.Context()))
}

func (c cluster) failover(t *testing.T) {
	lease, granted := start(t, open(t, c.url), "f")(), start(t, open(t, c.url), "f")
	c.replica.Await(t, "{f}:waiters", "KEYS", "*")
	c.first.Kill()
	c.replica.Do(t, "CLUSTER", "FAILOVER", "TAKEOVER")
	renewed(t, lease)
	handOver(t, lease, granted)
}
