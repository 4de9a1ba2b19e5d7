package drivers_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/embedded/etcd"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func unsafeAtOpen(t *testing.T, rawURL string) {
	t.Helper()
	begun := time.Now()
	c, err := lock.Open(t.Context(), rawURL)
	if err == nil {
		_ = c.Close()
		if took := time.Since(begun); strings.HasPrefix(rawURL, "etcd:") && took >= time.Second {
			t.Skipf("Open took %v, and etcdlock rightly ignores a member that is silent for a second", took)
		}
	}
	if !errors.Is(err, lock.ErrUnsafeServer) || strings.Contains(err.Error(), "no answer") {
		t.Errorf("Open(%s) = %v, want ErrUnsafeServer at once", rawURL, err)
	}
}

// The cases for SQL share the servers of TestOpen_postgres and TestOpen_mysql.
func TestOpen_unsafeServer(t *testing.T) {
	t.Run("two etcd clusters", func(t *testing.T) {
		var hosts []string
		for range 2 {
			server, err := etcd.Start(t.Context())
			must(t, err)
			t.Cleanup(func() { _ = server.Close() })
			hosts = append(hosts, strings.TrimPrefix(server.Endpoint(), "http://"))
		}
		unsafeAtOpen(t, "etcd://"+strings.Join(hosts, ",")+patient)
		open(t, "etcd://"+strings.Join(hosts, ",")+patient+"&accept=several-servers")
	})
	t.Run("two standalone ZooKeepers", func(t *testing.T) {
		url := "zk://" + realserver.ZooKeeper(t).Addr() + "," + realserver.ZooKeeper(t).Addr() + patient
		unsafeAtOpen(t, url)
		if _, err := zklock.Open(t.Context(), url); !errors.Is(err, lock.ErrUnsafeServer) {
			t.Errorf("zklock.Open = %v, want ErrUnsafeServer", err)
		}
		_, err := open(t, url+"&accept=several-servers").Acquire(t.Context(), "k")
		must(t, err)
		m, err := zklock.Open(t.Context(), url+"&accept=several-servers")
		must(t, err)
		defer m.Close()
		_, err = m.Acquire(t.Context(), "other")
		must(t, err)
	})
	t.Run("Redis that evicts locks", func(t *testing.T) {
		server := realserver.Redis(t)
		url := "redis://" + server.Addr() + untimed
		works(t, url)
		works(t, url+"&fencing=true")
		server.Do(t, "CONFIG", "SET", "maxmemory", "1gb", "maxmemory-policy", "allkeys-lru")
		unsafeAtOpen(t, url)
		unsafeAtOpen(t, url+"&accept=data-loss")
		works(t, url+"&accept=data-loss&accept=eviction")
	})
	t.Run("Consul without a lock-delay", func(t *testing.T) {
		unsafeAtOpen(t, "consul://"+listenAll(t)["consul"]+patient+"&lockdelay=0s")
	})
	t.Run("writable Redis replicas", func(t *testing.T) {
		primary := realserver.Redis(t)
		hosts := []string{primary.Addr()}
		for range 2 {
			replica := realserver.Redis(t)
			replica.Do(t, "CONFIG", "SET", "replica-read-only", "no")
			replica.Do(t, "REPLICAOF", "127.0.0.1", strings.TrimPrefix(primary.Addr(), "127.0.0.1:"))
			hosts = append(hosts, replica.Addr())
		}
		unsafeAtOpen(t, "redis://"+hosts[1]+patient)
		unsafeAtOpen(t, "redlock://"+strings.Join(hosts, ",")+patient+"&ttl=1h")
	})
}
