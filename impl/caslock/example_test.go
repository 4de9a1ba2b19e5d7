package caslock_test

import (
	"context"
	"fmt"
	"log"

	clientv3 "go.etcd.io/etcd/client/v3"

	"github.com/lockstep-sim/lockstep/impl/caslock"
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
	locker := caslock.Locker{Store: caslock.Etcd{KV: etcdlock.NewStore(client)}}
	err = lock.Do(ctx, locker, "order:42", func(ctx context.Context) error {
		fmt.Println("shipping order 42") // your work; ctx ends if the lock is lost
		return nil
	})
	fmt.Println("error:", err)
	// Output:
	// shipping order 42
	// error: <nil>
}
