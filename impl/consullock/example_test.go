package consullock_test

import (
	"context"
	"fmt"
	"log"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/embedded/consul"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func Example() {
	ctx := context.Background()
	server, err := consul.Start(consul.Options{}) // stands in for your server
	if err != nil {
		log.Fatal(err)
	}
	defer server.Close()
	addr := server.Addr()

	client, err := api.NewClient(&api.Config{Address: addr})
	if err != nil {
		log.Fatal(err)
	}
	locker, err := consullock.New(client, consullock.Config{})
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

func ExampleSemaphore() {
	server, err := consul.Start(consul.Options{})
	if err != nil {
		log.Fatal(err)
	}
	defer server.Close()
	client, err := server.Client()
	if err != nil {
		log.Fatal(err)
	}

	printers, err := consullock.NewSemaphore(client, 2, consullock.Config{})
	if err != nil {
		log.Fatal(err)
	}
	defer printers.Close()

	ctx := context.Background()
	for i := range 3 {
		_, err := printers.TryAcquire(ctx, "printers/floor-2")
		fmt.Printf("printer %d: %v\n", i+1, err == nil)
	}
	// Output:
	// printer 1: true
	// printer 2: true
	// printer 3: false
}
