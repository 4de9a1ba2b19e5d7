package cli

import (
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/alicebob/miniredis/v2"
	zkclient "github.com/go-zookeeper/zk"
	"github.com/hashicorp/consul/api"
	"github.com/redis/go-redis/v9"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	"github.com/lockstep-sim/lockstep/impl/embedded/etcd"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func redisURL(t *testing.T) string { return "redis://" + miniredis.RunT(t).Addr() }

func sqliteURL(t *testing.T) string {
	return "sqlite:" + filepath.ToSlash(filepath.Join(t.TempDir(), "locks.db"))
}

// closeAfter fails on err, and otherwise closes c at the end of the test.
func closeAfter(t *testing.T, c interface{ Close() error }, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = c.Close() })
}

// holdOrder takes the lock order:1 with a client of its own.
func holdOrder(t *testing.T, url string) lock.Lease {
	t.Helper()
	client, err := lock.Open(t.Context(), url)
	closeAfter(t, client, err)
	lease, err := client.TryAcquire(t.Context(), "order:1")
	if err != nil {
		t.Fatal(err)
	}
	return lease
}

func showAndFree(t *testing.T, url string) {
	t.Helper()
	lease := holdOrder(t, url)
	got := lockstep("locks", url, "order:1", "--free")
	if got.status != statusUsage || !strings.Contains(got.stderr, "add --yes") || strings.Contains(got.stdout, "s3cret") {
		t.Errorf("without a terminal: %+v", got)
	}
	shown := decodeLock(t, lockstep("locks", url, "order:1", "--format", "json")).Holders
	if len(shown) != 1 || shown[0].Owner != nil && *shown[0].Owner != lease.Owner() {
		t.Fatalf("want the holder %s:\n%s", lease.Owner(), got.stdout)
	}
	got = lockstep("locks", url, "order:1", "--free", "--yes", "--lang", "zh")
	if got.status != statusOK || !strings.Contains(got.stdout, "已释放") {
		t.Fatalf("with --yes: %+v", got)
	}
	before, fenced := lease.Token()
	if after, _ := holdOrder(t, url).Token(); fenced && after <= before {
		t.Errorf("token %d came after %d", after, before)
	}
	if err := lease.Release(t.Context()); !errors.Is(err, lock.ErrNotHeld) {
		t.Errorf("Release of the freed lease = %v", err)
	}
}

// createsNoTable expects an error where a new table would show a free lock.
func createsNoTable(t *testing.T, url string) {
	t.Helper()
	for _, params := range []string{"?table=missing", "?table=missing&schema=true"} {
		if got := lockstep("locks", url+params, "order:1"); got.status != statusUsage || !strings.Contains(got.stderr, "missing") {
			t.Errorf("%s: %+v", params, got)
		}
	}
}

func TestLocks_servers(t *testing.T) {
	for _, params := range []string{"kind=mutex", "kind=fair&fencing=true", "kind=reentrant"} {
		t.Run("redis "+params, func(t *testing.T) { showAndFree(t, redisURL(t)+"?"+params) })
	}
	t.Run("zk", func(t *testing.T) {
		s, err := zk.Listen(zk.Options{})
		closeAfter(t, s, err)
		showAndFree(t, "zk://me:s3cret@"+s.Addr())
	})
	t.Run("etcd", func(t *testing.T) {
		s, err := etcd.Start(t.Context())
		closeAfter(t, s, err)
		showAndFree(t, "etcd://"+strings.TrimPrefix(s.Endpoint(), "http://"))
	})
	t.Run("consul", func(t *testing.T) {
		s, err := consul.Start(consul.Options{})
		closeAfter(t, s, err)
		showAndFree(t, "consul://:s3cret@"+s.Addr())
	})
	for scheme, start := range map[string]func(*testing.T) string{
		"sqlite": sqliteURL,
		"postgres": func(t *testing.T) string {
			return "postgres://postgres:s3cret@" + realserver.Postgres(t).Addr() + "/postgres"
		},
		"mysql": func(t *testing.T) string {
			return "mysql://lockstep:lockstep@" + realserver.MariaDB(t).Addr() + "/lockstep"
		},
	} {
		t.Run(scheme, func(t *testing.T) {
			url := start(t)
			showAndFree(t, url)
			createsNoTable(t, url)
			if scheme != "sqlite" {
				showAndFree(t, strings.Replace(url, ":", "+session:", 1))
			}
		})
	}
}

func TestLocks_evictingRedis(t *testing.T) {
	server := realserver.Redis(t)
	url := "redis://" + server.Addr()
	lease := holdOrder(t, url)
	server.Do(t, "CONFIG", "SET", "maxmemory", "1gb", "maxmemory-policy", "allkeys-lru")
	for _, url := range []string{url, url + "?accept=replica"} {
		got := lockstep("locks", url, "order:1")
		if !strings.Contains(got.stdout, lease.Owner()) || !strings.Contains(got.stderr, "allkeys-lru") {
			t.Errorf("want the holder %s and a warning: %+v", lease.Owner(), got)
		}
	}
}

// Whatever URL a service can use shows that service's locks, and one that it cannot use shows none.
func TestLocks_urlOfAService(t *testing.T) {
	server := realserver.Postgres(t)
	url := server.DSN()
	db, err := sql.Open("pgx", url)
	closeAfter(t, db, err)
	if _, err := db.Exec("CREATE SCHEMA t; CREATE SCHEMA a"); err != nil {
		t.Fatal(err)
	}
	wantRefusal := func(url, reason string) {
		t.Helper()
		if got := lockstep("locks", url, "order:1"); got.status == 0 || got.stdout != "" || !strings.Contains(got.stderr, reason) {
			t.Errorf("%s: want a refusal with %q: %+v", url, reason, got)
		}
	}
	wantShown := func(url string, lease lock.Lease) {
		t.Helper()
		if got := lockstep("locks", url, "order:1"); !strings.Contains(got.stdout, lease.Owner()) {
			t.Errorf("%s: want the holder %s: %+v", url, lease.Owner(), got)
		}
	}
	wantRefusal(url+"&schema=a", "does not exist")
	inT := holdOrder(t, url+"&table=t.lockstep_locks")
	wantRefusal(url+"&schema=t", "table=t.lockstep_locks") // it means true
	inA := holdOrder(t, url+"&schema=a&accept=several-servers")
	wantShown(url+"&table=t.lockstep_locks", inT)
	wantShown(url+"&schema=a&search_path=a", inA)
	wantShown(url+"&schema=a&search_path=a,public", inA)
	wantRefusal(url+"&schema=a&search_path=t", "table=t.lockstep_locks")
	t.Run("PgBouncer", func(t *testing.T) { wantShown(realserver.PgBouncer(t, server).DSN()+"&schema=a", inA) })
}

func TestLocks_leavesFilesAlone(t *testing.T) {
	t.Chdir(t.TempDir())
	write(t, "empty.db", "")
	db, err := sql.Open("sqlite", "other.db")
	closeAfter(t, db, err)
	if _, err := db.Exec("CREATE TABLE t (n)"); err != nil {
		t.Fatal(err)
	}
	before := read(t, "other.db")
	for _, name := range []string{"missing.db", "empty.db", "other.db", "."} {
		if got := lockstep("locks", "sqlite:"+name, "k"); got.status != statusUsage || !strings.HasPrefix(got.stderr, "lockstep: "+name+": ") {
			t.Errorf("%s: %+v", name, got)
		}
	}
	if files, _ := os.ReadDir("."); len(files) != 2 || read(t, "empty.db") != "" || read(t, "other.db") != before {
		t.Errorf("files have changed: %v", files)
	}
}

func TestLocks_redlockMinority(t *testing.T) {
	servers := []*miniredis.Miniredis{miniredis.RunT(t), miniredis.RunT(t), miniredis.RunT(t)}
	url := "redlock://" + servers[0].Addr() + "," + servers[1].Addr() + "," + servers[2].Addr() + "?timeout=10s"
	check := func(held bool, state string) {
		t.Helper()
		if got := decodeLock(t, lockstep("locks", url, "order:1", "--format", "json")); got.Held != held {
			t.Errorf("held = %v, want %v", got.Held, held)
		}
		if got := lockstep("locks", url, "order:1", "--lang", "en"); !strings.Contains(got.stdout, "state    "+state) {
			t.Errorf("want the state %q:\n%s", state, got.stdout)
		}
	}
	_ = servers[0].Set("order:1", "stray")
	check(false, "not held")
	_, _ = servers[1].Set("order:1", "A"), servers[2].Set("order:1", "A")
	check(true, "held\n")
	servers[1].FlushAll()
	servers[2].FlushAll()
	if got := lockstep("locks", url, "order:1", "--free", "--yes", "--holder", "stray"); got.status != statusOK {
		t.Errorf("with --free: %+v", got)
	}
	check(false, "free")
}

// freesOnlyByValue checks that --free keeps what a key holds until --holder names it.
func freesOnlyByValue(t *testing.T, url, key string) {
	t.Helper()
	wantParts(t, lockstep("locks", url, key, "--free", "--yes"), statusUsage, "may be other data", "--holder")
	shown := decodeLock(t, lockstep("locks", url, key, "--format", "json")).Holders
	if len(shown) != 1 {
		t.Fatalf("%s has %d holders, want 1", key, len(shown))
	}
	wantParts(t, lockstep("locks", url, key, "--free", "--yes", "--holder", shown[0].Value), statusOK, "Freed")
}

func noError(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func TestLocks_keepsDataOnRedis(t *testing.T) {
	ctx, addr := t.Context(), realserver.Redis(t).Addr()
	rdb := redis.NewClient(&redis.Options{Addr: addr})
	closeAfter(t, rdb, nil)
	noError(t,
		rdb.Set(ctx, "settings", `{"theme":"dark"}`, 0).Err(),
		rdb.Set(ctx, "session", `{"user":7}`, time.Hour).Err(),
		rdb.HSet(ctx, "user", "name", "Ann", "name:last", "Lee").Err(),
		rdb.ZAdd(ctx, "due", redis.Z{Score: 9e12, Member: "invoice-7"}).Err(),
		rdb.Expire(ctx, "due", time.Hour).Err())
	for _, key := range []string{"settings", "session", "user", "due"} {
		t.Run(key, func(t *testing.T) { freesOnlyByValue(t, "redis://"+addr, key) })
	}
}

// A service often registers under the id of its lease, like an entry of a lock's queue.
func TestLocks_keepsDataOnEtcd(t *testing.T) {
	s, err := etcd.Start(t.Context())
	closeAfter(t, s, err)
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{s.Endpoint()}})
	closeAfter(t, client, err)
	lease, err := client.Grant(t.Context(), 600)
	noError(t, err)
	_, err = client.Put(t.Context(), fmt.Sprintf("api/%x", lease.ID), "10.0.0.7:80", clientv3.WithLease(lease.ID))
	noError(t, err)
	freesOnlyByValue(t, "etcd://"+strings.TrimPrefix(s.Endpoint(), "http://"), "api")
}

func TestLocks_keepsDataOnZooKeeper(t *testing.T) {
	s, err := zk.Listen(zk.Options{})
	closeAfter(t, s, err)
	conn, _, err := zkclient.Connect([]string{s.Addr()}, 10*time.Second, zkclient.WithLogInfo(false))
	noError(t, err)
	defer conn.Close()
	for _, path := range []string{"/chain", "/chain/blocks", "/chain/blocks/block-0000000001"} {
		_, err := conn.Create(path, []byte("data"), 0, zkclient.WorldACL(zkclient.PermAll))
		noError(t, err)
	}
	freesOnlyByValue(t, "zk://"+s.Addr()+"/chain", "blocks")
}

func TestLocks_keepsDataOnConsul(t *testing.T) {
	s, err := consul.Start(consul.Options{})
	closeAfter(t, s, err)
	config := api.DefaultNonPooledConfig()
	config.Address = s.Addr()
	client, err := api.NewClient(config)
	noError(t, err)
	session, _, err := client.Session().CreateNoChecks(nil, nil)
	noError(t, err)
	_, _, err = client.KV().Acquire(&api.KVPair{Key: "config/db", Value: []byte("data"), Session: session}, nil)
	noError(t, err)
	wantParts(t, lockstep("locks", "consul://"+s.Addr(), "config/db", "--free", "--yes"), statusUsage, "not a lock")
}
