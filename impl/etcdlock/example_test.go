package etcdlock_test

import (
	"context"
	"errors"
	"fmt"
	"log"
	"time"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/lockstep-sim/lockstep/impl/embedded/etcd"
	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func Example() {
	ctx := context.Background()
	server, err := etcd.Start(ctx) // stands in for your server
	if err != nil {
		log.Fatal(err)
	}
	defer server.Close()
	addr := server.Endpoint()

	client, err := etcdlock.NewClient(clientv3.Config{Endpoints: []string{addr}})
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()
	locker, err := etcdlock.New(client, etcdlock.Config{TTL: 10 * time.Second})
	if err != nil {
		log.Fatal(err)
	}
	defer locker.Close()
	err = lock.Do(ctx, locker, "order:42", func(ctx context.Context) error {
		fmt.Println("shipping order 42") // your work; ctx ends if the lock is lost
		return nil
	})
	fmt.Println("error:", err)
	// Output:
	// shipping order 42
	// error: <nil>
}

func ExampleGuardedPut() {
	ctx := context.Background()
	server, err := etcd.Start(ctx)
	if err != nil {
		log.Fatal(err)
	}
	defer server.Close()
	client, err := server.NewClient()
	if err != nil {
		log.Fatal(err)
	}
	defer client.Close()
	locker, err := etcdlock.New(client, etcdlock.Config{})
	if err != nil {
		log.Fatal(err)
	}
	defer locker.Close()

	lease, err := locker.Acquire(ctx, "order:42")
	if err != nil {
		log.Fatal(err)
	}
	fmt.Println("as the holder:", etcdlock.GuardedPut(ctx, lease, "orders/42", "paid"))
	if err := lease.Release(ctx); err != nil {
		log.Fatal(err)
	}
	err = etcdlock.GuardedPut(ctx, lease, "orders/42", "cancelled")
	fmt.Println("afterwards refused:", errors.Is(err, lock.ErrNotHeld))
	// Output:
	// as the holder: <nil>
	// afterwards refused: true
}
