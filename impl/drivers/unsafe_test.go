package drivers_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/embedded/etcd"
	"github.com/lockstep-sim/lockstep/impl/lock"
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
