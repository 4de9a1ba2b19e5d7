package redislock_test

import (
	"context"
	"sync/atomic"
	"testing"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func TestAcquire_plannedFailover(t *testing.T) {
	t.Parallel()
	realserver.Slow(t)
	primary := realserver.Redis(t)
	replica := primary.Replica(t)
	sentinel := primary.Sentinel(t)
	// The sentinel would demote the old primary after some seconds, and cut its subscribers off.
	primary.Do(t, "ACL", "SETUSER", "default", "-slaveof", "-replicaof", "-client|kill")
	plain := redis.NewFailoverClient(&redis.FailoverOptions{
		MasterName: realserver.RedisName, SentinelAddrs: []string{sentinel.Addr()}, ReadTimeout: patience,
	})
	defer plain.Close()
	// This is how NewFailoverClusterClient works, whose goroutines outlive its Close.
	var current atomic.Pointer[realserver.RedisServer]
	current.Store(primary)
	routing := redis.NewClusterClient(&redis.ClusterOptions{
		ReadTimeout: patience,
		ClusterSlots: func(context.Context) ([]redis.ClusterSlot, error) {
			return []redis.ClusterSlot{{End: 16383, Nodes: []redis.ClusterNode{{Addr: current.Load().Addr()}}}}, nil
		},
	})
	defer routing.Close()
	waiting := map[string]*acquisition{}
	for key, rdb := range map[string]redislock.Client{"a": plain, "b": routing} {
		primary.Do(t, "SET", key, "holder")
		m := must(redislock.New(rdb, unhurried))
		defer m.Close()
		waiting[key] = startOn(t.Context(), m, key)
		replica.Await(t, "1", "ZCARD", "{"+key+"}:waiters")
	}

	sentinel.Await(t, "OK", "SENTINEL", "FAILOVER", realserver.RedisName)
	replica.Await(t, "role:master", "INFO", "replication")
	current.Store(replica)
	routing.ReloadState(t.Context())
	holder := must(redislock.New(clientOf(t, replica), unhurried))
	for key, next := range waiting {
		if err := holder.ReleaseAs(t.Context(), key, "holder"); err != nil {
			t.Fatal(err)
		}
		release(t, next.granted(t))
	}
}

// failoverLike passes for a client that follows sentinels.
type failoverLike struct{ singleClient }

func (failoverLike) Options() *redis.Options { return &redis.Options{Addr: "FailoverClient"} }

func TestAcquire_probesLeaveAHealthyConnectionAlone(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, s *store) {
		rdb, w := s.client()
		m := must(redislock.New(failoverLike{rdb}, unhurried))
		lease := acquire(t, m)
		waiting := s.joinLine(t.Context(), m)
		w.forget()
		eventually(t, "it probes", func() bool { return w.count("PUBLISH") == 10 })
		if sent := w.requests(); len(sent) != 10 {
			t.Errorf("requests %v, want only the probes", sent)
		}
		release(t, handOver(t, lease, waiting))
		s.checkNothingLeft()
	})
}
