package drivers_test

import (
	"context"
	"errors"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// sentinelClients connect by URL, and with the options that the docs advise for one's own client.
var sentinelClients = map[string]func(t *testing.T, sentinels ...string) lock.Locker{
	"URL": func(t *testing.T, sentinels ...string) lock.Locker {
		return open(t, "redis+sentinel://"+strings.Join(sentinels, ",")+"/"+realserver.RedisName+"?ttl=1h")
	},
	"own client": func(t *testing.T, sentinels ...string) lock.Locker {
		return mutexOn(t, redis.NewFailoverClient(&redis.FailoverOptions{
			MasterName: realserver.RedisName, SentinelAddrs: sentinels, ReadTimeout: time.Second, MaxRetries: -1,
		}))
	},
}

func mutexOn(t *testing.T, rdb redis.UniversalClient) lock.Locker {
	t.Cleanup(func() { _ = rdb.Close() })
	m, err := redislock.New(rdb, redislock.Config{TTL: time.Hour})
	must(t, err)
	t.Cleanup(func() { _ = m.Close() })
	return m
}

func lockOnce(t *testing.T, l lock.Locker, key string) {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()
	lease, err := l.Acquire(ctx, key)
	must(t, err)
	must(t, lease.Release(ctx))
}

func TestDeployment_sentinelSilentAtStart(t *testing.T) {
	t.Parallel()
	primary := realserver.Redis(t)
	primary.Replica(t)
	silent, second, third := primary.Sentinel(t), primary.Sentinel(t), primary.Sentinel(t)
	silent.Freeze(t)
	for name, connect := range sentinelClients {
		t.Run(name, func(t *testing.T) { lockOnce(t, connect(t, silent.Addr(), second.Addr(), third.Addr()), "job") })
	}
}

// watchedGroup starts a primary, a replica and two sentinels that know each other.
func watchedGroup(t *testing.T) (primary, replica, first, second *realserver.RedisServer) {
	primary = realserver.Redis(t)
	replica = primary.Replica(t)
	first, second = primary.Sentinel(t), primary.Sentinel(t)
	first.Await(t, "runid", "SENTINEL", "SENTINELS", realserver.RedisName)
	return primary, replica, first, second
}

func TestDeployment_sentinelFreezesWithThePrimary(t *testing.T) {
	t.Parallel()
	for name, connect := range sentinelClients {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			primary, replica, first, second := watchedGroup(t)
			l := connect(t, first.Addr())
			lease, granted := start(t, l, "job")(), start(t, l, "job")
			replica.Await(t, "1", "ZCARD", "{job}:waiters")
			first.Freeze(t)
			primary.Freeze(t)
			frozen := time.Now()
			second.Await(t, "OK", "SENTINEL", "FAILOVER", realserver.RedisName)
			lockOnce(t, l, "other")
			t.Logf("first grant after %v", time.Since(frozen))
			handOver(t, lease, granted)
		})
	}
}

// The old primary keeps granting locks, so no failed request makes the client look for another.
func TestDeployment_sentinelSilentInASwitchover(t *testing.T) {
	t.Parallel()
	primary, replica, first, second := watchedGroup(t)
	primary.Do(t, "ACL", "SETUSER", "default", "-slaveof", "-replicaof", "-client|kill")
	l := sentinelClients["URL"](t, first.Addr())
	first.Freeze(t)
	second.Await(t, "OK", "SENTINEL", "FAILOVER", realserver.RedisName)
	replica.Await(t, "role:master", "INFO", "replication")
	replica.Do(t, "SET", "job", "another")
	for end, tick := time.Now().Add(time.Minute), time.Tick(20*time.Millisecond); time.Now().Before(end); <-tick {
		if state, _ := l.(lock.Inspector).Inspect(t.Context(), "job"); len(state.Holders) == 1 {
			return
		}
	}
	t.Error("the client stays on the old primary")
}

func TestDeployment_clusterSeedSilent(t *testing.T) {
	t.Parallel()
	nodes := realserver.RedisCluster(t, 2)
	nodes[0].Do(t, "CONFIG", "SET", "cluster-node-timeout", time.Hour.Milliseconds()) // it keeps serving its slots
	nodes[1].Freeze(t)
	seeds := []string{nodes[0].Addr(), nodes[1].Addr()}
	for range 8 { // go-redis picks nodes at random
		t.Run("URL", func(t *testing.T) {
			t.Parallel()
			lockOnce(t, open(t, "redis+cluster://"+strings.Join(seeds, ",")), "{b}"+t.Name())
		})
		t.Run("own client", func(t *testing.T) {
			t.Parallel()
			rdb := redis.NewClusterClient(&redis.ClusterOptions{Addrs: seeds, ReadTimeout: time.Second, MaxRetries: -1})
			lockOnce(t, mutexOn(t, rdb), "{b}"+t.Name())
		})
	}
}

func TestDeployment_clusterSeedsAllSlow(t *testing.T) {
	t.Parallel()
	nodes := realserver.RedisCluster(t, 2)
	for _, node := range nodes {
		node.Do(t, "CLIENT", "PAUSE", 5000) // longer than the limits of both together
	}
	lockOnce(t, open(t, "redis+cluster://"+nodes[0].Addr()+","+nodes[1].Addr()+"?dial=10s"), "job")
}

// The replica waits for the test, so that every client finds the primary marked as failed.
func TestDeployment_clusterPrimaryCrashes(t *testing.T) {
	t.Parallel()
	nodes := realserver.RedisCluster(t, 3)
	primary, replica := nodes[0], nodes[0].ClusterReplica(t, nodes)
	replica.Do(t, "CONFIG", "SET", "cluster-replica-no-failover", "yes")
	seeds := []string{nodes[1].Addr(), nodes[2].Addr()}
	url := "redis+cluster://" + strings.Join(seeds, ",") + untimed
	ownClient := func() *redis.ClusterClient {
		return redis.NewClusterClient(&redis.ClusterOptions{Addrs: seeds, ReadTimeout: time.Second, MaxRetries: -1})
	}

	const held = "{b}held" // the tag puts a key on the first primary
	lease := start(t, open(t, url), held)()
	queued := start(t, open(t, url), held)
	replica.Await(t, "2", "DBSIZE") // the lock and its queue
	informed := ownClient()
	lockers := map[string]lock.Locker{"URL": open(t, url), "own client": mutexOn(t, informed)}
	for name, l := range lockers {
		lockOnce(t, l, "{b}"+name)
	}

	primary.Kill()
	for _, node := range nodes[1:] {
		node.Do(t, "CONFIG", "SET", "cluster-node-timeout", 2000)
	}
	for _, node := range nodes[1:] {
		node.Await(t, "master,fail ", "CLUSTER", "NODES")
		node.Do(t, "CONFIG", "SET", "cluster-node-timeout", time.Minute.Milliseconds()) // the others must not fail too
	}
	must(t, informed.ForEachMaster(t.Context(), func(context.Context, *redis.Client) error { return nil })) // reloads
	if _, err := informed.MasterForKey(t.Context(), held); !errors.Is(err, redis.ErrClusterTopologyUnhealthy) {
		t.Fatalf("go-redis reports the failed primary with %v, which this test no longer covers", err)
	}
	lockers["new URL"], lockers["new own client"] = open(t, url), mutexOn(t, ownClient())

	var waiters []func() lock.Lease
	for name, l := range lockers {
		waiters = append(waiters, startInOutage(t, l, "{b}"+name))
	}
	replica.Do(t, "CLUSTER", "FAILOVER", "TAKEOVER")
	for _, granted := range waiters {
		must(t, granted().Release(t.Context()))
	}
	renewed(t, lease)
	handOver(t, lease, queued)
}

// startInOutage is like start, but returns only when the call has reported an outage or has ended.
func startInOutage(t *testing.T, l lock.Locker, key string) func() lock.Lease {
	reported := make(chan struct{})
	report := sync.OnceFunc(func() { close(reported) })
	granted := start(t, l, key, lock.WithObserver(lock.ObserverFunc(func(_ context.Context, e lock.Event) {
		if e.Kind == lock.EventWarning || e.Kind == lock.EventNotAcquired || e.Kind == lock.EventAcquired {
			report()
		}
	})))
	<-reported
	return granted
}

func TestDeployment_redlockServerSilent(t *testing.T) {
	t.Parallel()
	silent, second, third := realserver.Redis(t), realserver.Redis(t), realserver.Redis(t)
	silent.Freeze(t)
	lockOnce(t, open(t, "redlock://"+silent.Addr()+","+second.Addr()+","+third.Addr()+"?timeout=2s"), "job")
}
