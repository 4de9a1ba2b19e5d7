package drivers_test

import (
	"context"
	"errors"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/fencing"
	"github.com/lockstep-sim/lockstep/impl/fencing/sqlfencing"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// common is a set of parameters that every scheme takes.
const common = "ttl=1m&renew=true&timeout=10s&dial=30s"

// tokenStores start a server each, and return its URL up to the first parameter.
var tokenStores = map[string]func(*testing.T) string{
	"redis":    func(t *testing.T) string { return "redis://" + realserver.Redis(t).Addr() + "?" },
	"zk":       func(t *testing.T) string { return "zk://" + realserver.ZooKeeper(t).Addr() + "?" },
	"etcd":     func(t *testing.T) string { return "etcd://" + listenAll(t)["etcd"] + "?" },
	"consul":   func(t *testing.T) string { return "consul://" + realserver.Consul(t).Addr() + "?" },
	"postgres": func(t *testing.T) string { return realserver.Postgres(t).DSN() + "&" },
	"mysql": func(t *testing.T) string {
		return "mysql://lockstep:lockstep@" + realserver.MariaDB(t).Addr() + "/lockstep?"
	},
	"sqlite": func(t *testing.T) string {
		return "sqlite:" + filepath.ToSlash(filepath.Join(t.TempDir(), "locks.db")) + "?"
	},
}

func TestOpen_commonParameters(t *testing.T) {
	check := func(t *testing.T, base string) {
		works(t, base+common+"&prefix=shop-&fencing=false")
		lease, err := open(t, base+common+"&prefix=shop-&fencing=true").Acquire(t.Context(), "k")
		must(t, err)
		if _, ok := lease.Token(); !ok {
			t.Error("a lease has no token despite fencing=true")
		}
	}
	for name, start := range tokenStores {
		t.Run(name, func(t *testing.T) { check(t, start(t)) })
	}
	for _, scheme := range lock.Schemes() {
		if strings.HasPrefix(scheme, "embedded:") {
			t.Run(scheme, func(t *testing.T) { check(t, scheme+"?") })
		}
	}
	t.Run("redlock", func(t *testing.T) {
		hosts := strings.Join([]string{listenRedis(t), listenRedis(t), listenRedis(t)}, ",")
		works(t, "redlock://"+strings.ReplaceAll(hosts, "redis://", "")+"?"+common+"&fencing=false")
	})
	t.Run("zklock.Open", func(t *testing.T) {
		m, err := zklock.Open(t.Context(), "zk://"+listenAll(t)["zk"]+"?"+common+"&fencing=true")
		must(t, err)
		must(t, m.Close())
	})
	for _, name := range []string{"postgres", "mysql"} {
		t.Run(name+"+session", func(t *testing.T) {
			url := strings.Replace(tokenStores[name](t), "://", "+session://", 1) + common + "&fencing=false"
			works(t, url)
			warning := open(t, url).(interface{ URLWarning() error }).URLWarning()
			if warning == nil || !strings.Contains(warning.Error(), "ttl is ignored") {
				t.Errorf("the warning is %v, want one about ttl", warning)
			}
		})
	}
}

// This follows "Moving to another store" in docs/production.md.
func TestFence_movingToAnotherStore(t *testing.T) {
	for name, start := range tokenStores {
		t.Run(name, func(t *testing.T) {
			moveTo(t, open(t, start(t)+common+"&fencing=true"), sqltest.SQLite(t, nil))
		})
	}
	t.Run("data", func(t *testing.T) {
		sqltest.Each(t, func(t *testing.T, data sqltest.Backend) { moveTo(t, open(t, "embedded:zk"), data) })
	})
}

func moveTo(t *testing.T, store lock.Locker, data sqltest.Backend) {
	const oldToken = 1 << 60
	data.Exec(t, "CREATE TABLE stock (id INTEGER PRIMARY KEY, mugs INTEGER NOT NULL, token BIGINT NOT NULL)")
	data.Exec(t, "INSERT INTO stock VALUES (1, 10, ?)", int64(oldToken))
	conn := sqlfencing.On(data.DB, data.Dialect)
	before := sqlfencing.Fence{Table: "stock", Key: "id", Token: "token"}
	after := sqlfencing.Fence{Table: "stock", Key: "id", Token: "token_2"}
	sell := func(f sqlfencing.Fence) error {
		return lock.Do(t.Context(), store, "mugs", func(ctx context.Context) error {
			return f.UpdateHeld(ctx, conn, 1, "mugs = mugs - 1")
		})
	}
	if err := sell(before); !errors.Is(err, fencing.ErrStale) {
		t.Fatalf("a write with the old column = %v, want ErrStale", err)
	}

	data.Exec(t, "ALTER TABLE stock DROP COLUMN token")
	data.Exec(t, "ALTER TABLE stock ADD COLUMN token_2 BIGINT NOT NULL DEFAULT 0")

	must(t, sell(after))
	if before.Update(t.Context(), conn, 1, oldToken, "mugs = 0") == nil {
		t.Error("a paused holder of the old store has written")
	}
	must(t, sell(after))
	var mugs int
	data.Scan(t, "SELECT mugs FROM stock", nil, &mugs)
	if mugs != 8 {
		t.Errorf("%d mugs are left, want 8", mugs)
	}
}

func TestUpdateHeld_withoutFencing(t *testing.T) {
	err := lock.Do(t.Context(), open(t, "embedded:redis"), "k", func(ctx context.Context) error {
		return sqlfencing.Fence{}.UpdateHeld(ctx, nil, 1, "")
	})
	if !errors.Is(err, sqlfencing.ErrNoToken) || !strings.Contains(err.Error(), "fencing=true") {
		t.Errorf("UpdateHeld = %v, want ErrNoToken with its cure", err)
	}
}

func TestAcquire_fixedLeaseOfZero(t *testing.T) {
	for _, scheme := range lock.Schemes() {
		if strings.HasPrefix(scheme, "embedded:") {
			if _, err := open(t, scheme).Acquire(t.Context(), "k", lock.WithFixedLease(0)); !errors.Is(err, lock.ErrInvalid) {
				t.Errorf("%s: Acquire = %v, want ErrInvalid", scheme, err)
			}
		}
	}
}
