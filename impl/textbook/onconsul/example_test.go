package onconsul_test

import (
	"context"
	"fmt"
	"log"

	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/textbook/onconsul"
)

func Example() {
	ctx := context.Background()
	server, err := consul.Start(consul.Options{}) // a Consul in this process
	if err != nil {
		log.Fatal(err)
	}
	defer server.Close()
	client, err := server.Client() // or api.NewClient, with the address of yours
	if err != nil {
		log.Fatal(err)
	}

	locker := onconsul.Locker{Client: client}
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
