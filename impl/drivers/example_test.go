package drivers_test

import (
	"context"
	"fmt"
	"log"

	_ "github.com/lockstep-sim/lockstep/impl/drivers/redis"
	"github.com/lockstep-sim/lockstep/impl/embedded/redisd"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func Example() {
	ctx := context.Background()
	server, err := redisd.Listen() // stands in for your server
	if err != nil {
		log.Fatal(err)
	}
	defer server.Close()
	addr := server.Addr()

	locker, err := lock.Open(ctx, "redis://"+addr+"?ttl=10s&prefix=shop/")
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
