package onetcd_test

import (
	"context"
	"fmt"
	"log"

	"github.com/lockstep-sim/lockstep/impl/embedded/etcd"
	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/textbook/onetcd"
)

func Example() {
	ctx := context.Background()
	server, err := etcd.Start(ctx) // an etcd in this process
	if err != nil {
		log.Fatal(err)
	}
	defer server.Close()
	client, err := server.NewClient() // or clientv3.New, with the addresses of yours
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()

	locker := onetcd.Locker{Store: etcdlock.NewStore(client)}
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
