package homegrown

import (
	"net/url"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/sim/ownlock"
)

// Lock describes a store's lock to the simulator.
func Lock(store string, m Mistake) *ownlock.Lock {
	return &ownlock.Lock{
		Store: store,
		// Unlike the reference, the ZooKeeper lock learns of an expired session only when it renews.
		Limits: map[string][]string{"zookeeper": {"revoked"}}[store],
		Table:  ownlock.Table{Schema: Schema, Name: "mutexes", Key: "id", Owner: "holder", Expires: "until"},
		Key: func(name string) string {
			return map[string]string{
				"redis": "mutex:" + name, "zookeeper": "/mutex-" + url.PathEscape(name), "etcd": "/mutex/" + name,
				"consul": "service/" + name + "/leader", "sqlite": name,
			}[store]
		},
		New: func(env ownlock.Env) (lock.Locker, error) {
			cfg := Config{env.Clock, env.TTL, m}
			return map[string]lock.Locker{
				"redis": Redis(env.Redis, cfg), "zookeeper": ZooKeeper(env.ZooKeeper, cfg), "etcd": Etcd(env.Etcd, cfg),
				"consul": Consul(env.Consul, cfg), "sqlite": SQLite(env.SQL, cfg),
			}[store], nil
		},
	}
}
