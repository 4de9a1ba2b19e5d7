package onzookeeper_test

import (
	"context"
	"fmt"
	"log"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/textbook/onzookeeper"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

func Example() {
	ctx := context.Background()
	server, err := zk.Listen(zk.Options{}) // a ZooKeeper in this process
	if err != nil {
		log.Fatal(err)
	}
	defer server.Close()
	conn, err := zkconn.Dial(ctx, zkconn.Config{Servers: []string{server.Addr()}})
	if err != nil {
		log.Fatal(err)
	}
	defer conn.Close()

	locker := onzookeeper.Locker{Conn: conn}
	err = lock.Do(ctx, locker, "order:42", func(ctx context.Context) error {
		fmt.Println("shipping order 42") // pass ctx to the work: it ends if the lock is lost

		_, err := locker.TryAcquire(ctx, "order:42")
		fmt.Println("anybody else:", err)
		return nil
	})
	if err != nil {
		log.Fatal(err)
	}
	// Output:
	// shipping order 42
	// anybody else: lock not acquired: another owner holds it
}
