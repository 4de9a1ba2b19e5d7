package survival

import "testing"

// stores start the servers for the rows of [list].
var stores = map[string]func(*testing.T) store{
	"redis":     redisStore,
	"redlock":   redlockStore,
	"replica":   replicaStore,
	"sentinel":  sentinelStore,
	"cluster":   redisClusterStore,
	"postgres":  postgresStore,
	"mysql":     mysqlStore,
	"mariadb":   mariadbStore,
	"sqlite":    sqliteStore,
	"zookeeper": zooKeeperStore,
	"etcd":      etcdStore,
	"consul":    consulStore,
	"embedded":  func(*testing.T) store { return store{} },
}

// clusters replace a single server of [stores] for the cells that say "long".
var clusters = map[string]func(*testing.T) store{
	"zookeeper": zooKeeperCluster,
	"etcd":      etcdCluster,
	"consul":    consulCluster,
}

// store is a running server, with the means to cause the failures that apply to it.
type store struct {
	at target
	// newSpace returns a target.Space that no lock has used. Nil means that locks share nothing between keys.
	newSpace func(*testing.T) string
	// extraStarts adds rounds to startTogether, for a race that is cheap and rare.
	extraStarts int
	// data has a planter for each shape of data.
	data map[string]planter
	// stall makes requests queue up unanswered.
	stall func(testing.TB) (resume func())
	// demote makes the server read-only. A cluster has handOver instead, which changes its leader.
	demote   func(*testing.T) (promote func())
	handOver func(*testing.T)
	// pair starts two more servers, for a switchover.
	pair func(*testing.T) serverPair
	// login creates a user. If logsInAgain is set, expire ends its tokens and its password stays valid.
	login       func(*testing.T) (at target, expire func())
	logsInAgain bool
}

// planter stores data under a lock's key. read returns that data and its expiry, as text.
type planter func(tr *trial, at target, key string) (read func() string)

// precious is the application's data.
const precious = "precious"

func (s store) empty(t *testing.T) target {
	if s.newSpace != nil {
		s.at.Space = s.newSpace(t)
	}
	return s.at
}
