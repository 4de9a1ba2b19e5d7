package etcdlock

import (
	"testing"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"
	"google.golang.org/grpc"

	"github.com/lockstep-sim/lockstep/impl/embedded/etcd"
	"github.com/lockstep-sim/lockstep/impl/internal/contract"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/locktest"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func TestConformance(t *testing.T) {
	t.Parallel()
	server, err := etcd.Start(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = server.Close() })
	conform(t, MinTTL, server.NewClient)
}

func TestConformance_cluster(t *testing.T) {
	realserver.Slow(t) // not parallel: three members would starve the tests with short leases
	cluster, err := etcd.StartCluster(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = cluster.Close() })
	conform(t, 2*MinTTL, cluster.NewClient) // a lease has to outlast an election
}

type clientMaker func(...grpc.DialOption) (*clientv3.Client, error)

func conform(t *testing.T, ttl time.Duration, newClient clientMaker) {
	locktest.Run(t, locktest.Suite{
		Capabilities: contract.Full(locktest.Capabilities{TTL: ttl, Grace: 2 * MinTTL, Fencing: true, Fair: true}),
		Start:        func(t *testing.T) locktest.Backend { return backend(t, ttl, newClient) },
	})
}

func backend(t *testing.T, ttl time.Duration, newClient clientMaker) locktest.Backend {
	connect := func(t *testing.T) *clientv3.Client {
		client, err := newClient()
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = client.Close() }) // a crash has closed it already
		return client
	}
	admin := connect(t)
	keys := func(t *testing.T, prefix string) (names []string) {
		r, err := admin.Get(t.Context(), prefix, clientv3.WithPrefix(), clientv3.WithKeysOnly())
		if err != nil {
			t.Fatal(err)
		}
		for _, kv := range r.Kvs {
			names = append(names, string(kv.Key))
		}
		return names
	}
	return locktest.Backend{
		Client: func(t *testing.T) (lock.Locker, func()) {
			client := connect(t)
			l, err := New(client, Config{TTL: ttl})
			if err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { _ = l.Close() })
			return l, func() { _ = client.Close() }
		},
		Left:    func(t *testing.T) []string { return keys(t, "locktest") },
		Waiting: func(t *testing.T, key string) int { return len(keys(t, queuePrefix(key))) - 1 },
	}
}
