package mixed

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/embedded/etcd"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// A subject is a kind of lock on a running server.
type subject struct {
	name, kind, address string

	tokens    bool
	reentrant bool
	permits   int    // 0 for a lock with one holder
	reader    string // the kind of the reading side, if there is one
}

func (s subject) holders() int { return max(s.permits, 1) }

var settings = fmt.Sprintf("?ttl=%v&timeout=%v", never, timeout)

// stores start a server each. Waiters poll on the tables of MariaDB and SQLite, on rowlock.Record,
// onredis and intable, which have no notifications. All other waiters must be woken.
var stores = map[string]func(*testing.T) []subject{
	"redis": func(t *testing.T) []subject {
		addr := realserver.Redis(t).Addr()
		url := "redis://" + addr + settings + "&poll=" + never.String()
		return []subject{
			{name: "mutex", kind: "url", address: url},
			{name: "fencing", kind: "url", address: url + "&fencing=true", tokens: true},
			{name: "fair", kind: "url", address: url + "&fencing=true&kind=fair", tokens: true},
			{name: "reentrant", kind: "url", address: url + "&fencing=true&kind=reentrant", tokens: true, reentrant: true},
			{name: "readwrite", kind: "redis/writer", address: addr, tokens: true, reader: "redis/reader"},
			{name: "semaphore", kind: "redis/semaphore", address: addr, permits: permits},
			plainLock("onredis", addr),
		}
	},
	"postgres": func(t *testing.T) []subject {
		dsn := realserver.Postgres(t).DSN()
		table := subject{name: "table", kind: "postgres/table", address: dsn, tokens: true}
		session := sessionLock(dsn + "&timeout=" + timeout.String())
		return append(rowLocks("postgres", dsn), table, session, plainLock("intable", dsn), plainLock("inrow", dsn))
	},
	"mariadb": func(t *testing.T) []subject {
		server := realserver.MariaDB(t)
		url := "mysql://lockstep:lockstep@" + server.Addr() + "/lockstep"
		table := subject{name: "table", kind: "url", address: url + settings, tokens: true}
		return append(rowLocks("mysql", server.DSN()), table, sessionLock(url+"?timeout="+timeout.String()))
	},
	"sqlite": func(t *testing.T) []subject {
		return byURL("table", "sqlite:"+filepath.ToSlash(filepath.Join(t.TempDir(), "locks.db"))+settings)
	},
	"zookeeper": func(t *testing.T) []subject {
		addr := realserver.ZooKeeper(t).Addr()
		return append(byURL("mutex", "zk://"+addr+"?ttl=1m&timeout="+timeout.String()), plainLock("onzookeeper", addr))
	},
	"etcd": func(t *testing.T) []subject {
		server, err := etcd.Start(t.Context())
		must(t, err)
		t.Cleanup(func() { must(t, server.Close()) })
		addr := strings.TrimPrefix(server.Endpoint(), "http://")
		cas := subject{name: "caslock", kind: "url", address: "cas://" + addr, tokens: true}
		return append(byURL("mutex", "etcd://"+addr+settings), cas, plainLock("onetcd", addr))
	},
	"consul": func(t *testing.T) []subject {
		addr := realserver.Consul(t).Addr()
		return append(byURL("mutex", "consul://"+addr+settings), plainLock("onconsul", addr))
	},
}

func byURL(name, url string) []subject {
	return []subject{{name: name, kind: "url", address: url, tokens: true}}
}

// plainLock returns the lock of a package in impl/plain.
func plainLock(pkg, address string) subject {
	return subject{name: pkg, kind: pkg, address: address, tokens: pkg != "inrow"}
}

// sessionLock returns the session lock of the database at url.
func sessionLock(url string) subject {
	return subject{name: "session", kind: "url", address: strings.Replace(url, "://", "+session://", 1)}
}

func rowLocks(store, dsn string) []subject {
	return []subject{
		{name: "row", kind: store + "/row", address: dsn},
		{name: "record", kind: store + "/record", address: dsn, tokens: true, reentrant: true},
	}
}
