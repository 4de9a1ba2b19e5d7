// All six plain locks, each on a server in this process. The row lock also writes to a table.
//
//	go run ./examples/plain/all
package main

import (
	"context"
	"database/sql"
	"fmt"
	"log"
	"time"

	"github.com/go-zookeeper/zk"
	"github.com/hashicorp/consul/api"
	"github.com/redis/go-redis/v9"
	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	"github.com/lockstep-sim/lockstep/impl/embedded/etcd"
	"github.com/lockstep-sim/lockstep/impl/embedded/redisd"
	"github.com/lockstep-sim/lockstep/impl/embedded/sqlite"
	zkserver "github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/plain/inrow"
	"github.com/lockstep-sim/lockstep/impl/plain/intable"
	"github.com/lockstep-sim/lockstep/impl/plain/onconsul"
	"github.com/lockstep-sim/lockstep/impl/plain/onetcd"
	"github.com/lockstep-sim/lockstep/impl/plain/onredis"
	"github.com/lockstep-sim/lockstep/impl/plain/onzookeeper"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/rowserver"
)

const ttl, poll = 15 * time.Second, 50 * time.Millisecond

func main() {
	for _, run := range []func(context.Context) error{onRedis, inTable, inRow, onZooKeeper, onEtcd, onConsul} {
		if err := run(context.Background()); err != nil {
			log.Fatal(err)
		}
	}
}

// report returns work that says which lock it runs under.
func report(lock string) func(context.Context, int64) error {
	return func(_ context.Context, token int64) error {
		fmt.Printf("%-9s  has the lock, with token %d\n", lock, token)
		return nil
	}
}

func onRedis(ctx context.Context) error {
	server := must(redisd.Listen())
	defer server.Close()
	client := redis.NewClient(&redis.Options{Addr: server.Addr(), ContextTimeoutEnabled: true, MaxRetries: -1})
	defer client.Close()
	return onredis.Lock{Redis: client, Key: "job", TTL: ttl, Poll: poll}.Do(ctx, report("Redis"))
}

func inTable(ctx context.Context) error {
	db := must(sqlite.Open(ctx, sqlite.Config{}))
	defer db.Close()
	must(db.Exec("CREATE TABLE locks (name text PRIMARY KEY, owner text, token bigint, expires_ms bigint)"))
	return intable.Lock{DB: db.DB, Key: "job", TTL: ttl, Poll: poll}.Do(ctx, report("table"))
}

func inRow(ctx context.Context) error {
	db := sql.OpenDB(rowserver.New())
	defer db.Close()
	must(db.Exec("CREATE TABLE lockstep_rows (name text PRIMARY KEY)"))
	must(db.Exec("CREATE TABLE stock (item text PRIMARY KEY, quantity int)"))
	return inrow.Lock{DB: db, Key: "job"}.DoTx(ctx, func(ctx context.Context, tx *sql.Tx) error {
		fmt.Println("row        has the lock, and writes in its transaction")
		_, err := tx.ExecContext(ctx, "INSERT INTO stock VALUES ($1, $2)", "mug", 100)
		return err
	})
}

func onZooKeeper(ctx context.Context) error {
	server := must(zkserver.Listen(zkserver.Options{}))
	defer server.Close()
	connect := func(timeout time.Duration) (*zk.Conn, error) {
		conn, _, err := zk.Connect([]string{server.Addr()}, timeout, zk.WithLogInfo(false))
		return conn, err
	}
	return onzookeeper.Lock{Connect: connect, Key: "/job", TTL: ttl}.Do(ctx, report("ZooKeeper"))
}

func onEtcd(ctx context.Context) error {
	server := must(etcd.Start(ctx))
	defer server.Close()
	client := must(clientv3.NewFromURL(server.Endpoint()))
	defer client.Close()
	return onetcd.Lock{Etcd: client, Key: "job", TTL: ttl}.Do(ctx, report("etcd"))
}

func onConsul(ctx context.Context) error {
	server := must(consul.Start(consul.Options{}))
	defer server.Close()
	client := must(api.NewClient(&api.Config{Address: server.Addr()}))
	return onconsul.Lock{Consul: client, Key: "job", TTL: ttl}.Do(ctx, report("Consul"))
}

// must panics if the set-up fails.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
