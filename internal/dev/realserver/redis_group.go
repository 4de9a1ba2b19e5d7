package realserver

import (
	"fmt"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/redis/go-redis/v9"
)

// RedisName is the name by which a [RedisServer.Sentinel] knows its primary.
const RedisName = "locks"

const redisSlots = 16384

// Replica starts a replica of s and waits until it has the data.
func (s *RedisServer) Replica(t testing.TB) *RedisServer {
	t.Helper()
	r := startRedis(t, &RedisServer{config: fmt.Sprintf("replicaof 127.0.0.1 %d", s.port)})
	r.Await(t, "master_link_status:up", "INFO", "replication")
	return r
}

// Sentinel starts a sentinel for s with a quorum of one, and waits until it knows a
// replica. It fails over only when told to, by SENTINEL FAILOVER.
func (s *RedisServer) Sentinel(t testing.TB) *RedisServer {
	t.Helper()
	config := fmt.Sprintf("sentinel monitor %s 127.0.0.1 %d 1\nsentinel down-after-milliseconds %[1]s 600000", RedisName, s.port)
	sentinel := startRedis(t, &RedisServer{config: config, sentinel: true})
	sentinel.Await(t, "master-link-status:ok", "SENTINEL", "REPLICAS", RedisName)
	return sentinel
}

// RedisCluster starts a cluster whose primaries share the slots evenly, in order.
func RedisCluster(t testing.TB, primaries int) []*RedisServer {
	t.Helper()
	nodes := make([]*RedisServer, primaries)
	for i := range nodes {
		n := startRedis(t, &RedisServer{clustered: true})
		nodes[i] = n
		n.Do(t, "CLUSTER", "SET-CONFIG-EPOCH", i+1)
		n.Do(t, "CLUSTER", "ADDSLOTSRANGE", i*redisSlots/primaries, (i+1)*redisSlots/primaries-1)
		n.meet(t, nodes[:i])
	}
	for _, n := range nodes {
		n.Await(t, "cluster_state:ok", "CLUSTER", "INFO")
	}
	return nodes
}

// ClusterReplica adds a replica of s to the cluster of the given nodes.
func (s *RedisServer) ClusterReplica(t testing.TB, nodes []*RedisServer) *RedisServer {
	t.Helper()
	r := startRedis(t, &RedisServer{clustered: true})
	r.meet(t, nodes)
	r.Await(t, "OK", "CLUSTER", "REPLICATE", s.Do(t, "CLUSTER", "MYID"))
	r.Await(t, "master_link_status:up", "INFO", "replication")
	for _, n := range nodes {
		n.Await(t, " "+strconv.Itoa(r.port)+" ", "CLUSTER", "SLOTS")
	}
	return r
}

func (s *RedisServer) meet(t testing.TB, nodes []*RedisServer) {
	t.Helper()
	for _, n := range nodes {
		s.Do(t, "CLUSTER", "MEET", "127.0.0.1", n.port, n.busPort)
	}
}

// Do sends a command as the default user and returns the answer as text. An error
// fails the test.
func (s *RedisServer) Do(t testing.TB, command ...any) string {
	t.Helper()
	answer, err := s.send(t, command)
	if err != nil {
		t.Fatalf("%v: %v", command, err)
	}
	return answer
}

// Await repeats a command until its answer contains want, for at most a minute.
func (s *RedisServer) Await(t testing.TB, want string, command ...any) {
	t.Helper()
	for end, tick := time.Now().Add(startLimit), time.Tick(20*time.Millisecond); ; <-tick {
		answer, err := s.send(t, command)
		if err == nil && strings.Contains(answer, want) {
			return
		}
		if time.Now().After(end) {
			t.Fatalf("%v = %q, %v; want %q in it", command, answer, err, want)
		}
	}
}

func (s *RedisServer) send(t testing.TB, command []any) (string, error) {
	rdb := redis.NewClient(&redis.Options{Addr: s.Addr(), ReadTimeout: startLimit})
	defer rdb.Close()
	answer, err := rdb.Do(t.Context(), command...).Result()
	return fmt.Sprint(answer), err
}
