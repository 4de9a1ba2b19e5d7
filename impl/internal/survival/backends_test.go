package survival

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"slices"
	"strings"
	"testing"

	"github.com/go-zookeeper/zk"
	"github.com/hashicorp/consul/api"
	"github.com/hashicorp/consul/sdk/testutil"
	"github.com/redis/go-redis/v9"
	clientv3 "go.etcd.io/etcd/client/v3"

	_ "github.com/lockstep-sim/lockstep/impl/drivers/consul"
	_ "github.com/lockstep-sim/lockstep/impl/drivers/etcd"
	_ "github.com/lockstep-sim/lockstep/impl/drivers/redis"
	_ "github.com/lockstep-sim/lockstep/impl/drivers/zk"
	"github.com/lockstep-sim/lockstep/impl/embedded/etcd"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// products start a server and return the backends that share it.
var products = map[string]func(*testing.T) []backend{
	"redis":     startRedis,
	"postgres":  startPostgres,
	"mariadb":   startMariaDB,
	"mysql":     startMySQL,
	"zookeeper": startZooKeeper,
	"etcd":      startEtcd,
	"consul":    startConsul,
}

// backend is one kind of lock on a running server.
type backend struct {
	name    string
	servers []string
	open    opener
	// pinned locks last as long as one connection. The others have a TTL.
	pinned bool
	// polls means that a waiter notices a hanging server only when a request times out.
	polls bool
	// cannotFree is set where Free is documented as unsupported.
	cannotFree bool
	// erase removes a lock as an operator would with the server's own tools.
	erase func(*world) error
	// litter, if set, counts stored items that should have gone with the lock.
	litter func(*world) (int, error)
	// mistakes maps a part of the expected error to a configuration that cannot work.
	mistakes map[string]opener
}

type client interface {
	lock.Client
	lock.Inspector
}

// opener connects to hosts, a list separated by commas.
type opener func(ctx context.Context, hosts string, p pace) (client, error)

// byURL opens a URL that has parameters, after filling in HOSTS and TTL.
func byURL(url string) opener {
	return func(ctx context.Context, hosts string, p pace) (client, error) {
		url := strings.NewReplacer("HOSTS", hosts, "TTL", p.ttl.String()).Replace(url)
		c, err := lock.Open(ctx, fmt.Sprintf("%s&timeout=%v&dial=%v", url, p.timeout, 2*hangLimit))
		if err != nil {
			return nil, err
		}
		return c.(client), nil
	}
}

func startRedis(t *testing.T) []backend {
	servers := []string{realserver.Redis(t).Addr(), realserver.Redis(t).Addr(), realserver.Redis(t).Addr()}
	return []backend{
		redisBackend(t, "mutex", "redis://HOSTS?ttl=TTL&fencing=true", servers[:1]),
		redisBackend(t, "fair", "redis://HOSTS?ttl=TTL&fencing=true&kind=fair", servers[:1]),
		redisBackend(t, "redlock", "redlock://HOSTS?ttl=TTL", servers),
	}
}

func redisBackend(t *testing.T, name, url string, servers []string) backend {
	var admins []*redis.Client
	for _, addr := range servers {
		admins = append(admins, closeLater(t, redis.NewClient(&redis.Options{Addr: addr, ReadTimeout: hangLimit})))
	}
	return backend{
		name: name, servers: servers, open: byURL(url),
		erase: func(w *world) (err error) {
			for _, admin := range admins {
				err = errors.Join(err, admin.Del(w.Context(), w.key).Err())
			}
			return err
		},
		litter: func(w *world) (n int, err error) {
			for _, admin := range admins {
				keys := admin.Keys(w.Context(), "*"+w.key+"*")
				n += len(slices.DeleteFunc(keys.Val(), func(k string) bool { return strings.HasSuffix(k, ":token") }))
				err = errors.Join(err, keys.Err())
			}
			return n, err
		},
		mistakes: map[string]opener{
			"WRONGPASS":    byURL(strings.Replace(url, "HOSTS", stranger+"@HOSTS", 1)),
			"out of range": byURL(strings.Replace(url, "HOSTS", "HOSTS/99", 1)),
		},
	}
}

func startZooKeeper(t *testing.T) []backend {
	servers := []string{realserver.ZooKeeper(t).Addr()}
	admin, _, err := zk.Connect(servers, calm.ttl, zk.WithLogger(log.New(io.Discard, "", 0)))
	must(t, err)
	t.Cleanup(admin.Close)
	_, err = admin.Create("/closed", nil, 0, zk.WorldACL(zk.PermRead))
	must(t, err)
	return []backend{{
		name: "mutex", servers: servers, open: byURL("zk://HOSTS/locks?ttl=TTL"),
		erase: func(w *world) error {
			queue := "/locks/" + w.key
			nodes, _, err := admin.Children(queue)
			for _, node := range nodes {
				err = errors.Join(err, admin.Delete(queue+"/"+node, -1))
			}
			return err
		},
		litter: func(w *world) (int, error) {
			queue, _, err := admin.Children("/locks/" + w.key) // the key's own node stays until the next sweep
			if errors.Is(err, zk.ErrNoNode) {
				return 0, nil
			}
			return len(queue), err
		},
		mistakes: map[string]opener{
			"refused":   byURL("zk://" + stranger + "@HOSTS/closed?ttl=TTL"),
			"base path": byURL("zk://HOSTS/a//b?ttl=TTL"),
		},
	}}
}

// startEtcd runs the real etcd in this process.
func startEtcd(t *testing.T) []backend {
	server, err := etcd.Start(t.Context())
	must(t, err)
	admin, err := closeLater(t, server).NewClient()
	must(t, err)
	closeLater(t, admin)
	return []backend{{
		name: "mutex", servers: []string{strings.TrimPrefix(server.Endpoint(), "http://")}, open: byURL("etcd://HOSTS?ttl=TTL"),
		erase: func(w *world) error {
			_, err := admin.Delete(w.Context(), w.key+"/", clientv3.WithPrefix())
			return err
		},
		mistakes: map[string]opener{
			"handshake":     byURL("etcd://HOSTS?ttl=TTL&tls=true"),
			"whole seconds": offline(t, byURL("etcd://HOSTS?ttl=60500ms")),
		},
	}}
}

func startConsul(t *testing.T) []backend {
	addr := realserver.Consul(t, func(c *testutil.TestServerConfig) {
		c.Args = append(c.Args, "-hcl", "limits { http_max_conns_per_client = 500 }")
	}).Addr()
	admin, err := api.NewClient(&api.Config{Address: addr})
	must(t, err)
	return []backend{{
		name: "mutex", servers: []string{addr}, open: byURL("consul://HOSTS?ttl=TTL&lockdelay=0s&accept=lock-delay&wait=5s"), polls: true,
		erase: func(w *world) error {
			_, err := admin.KV().Delete(w.key, nil)
			return err
		},
		litter: func(w *world) (int, error) {
			keys, _, err := admin.KV().Keys(w.key, "", nil)
			return len(keys), err
		},
		mistakes: map[string]opener{
			"HTTPS":       byURL("consul://HOSTS?tls=true"),
			"Session TTL": byURL("consul://HOSTS?ttl=9s&minttl=1s"),
			"Wait":        offline(t, byURL("consul://HOSTS?wait=1h")),
		},
	}}
}
