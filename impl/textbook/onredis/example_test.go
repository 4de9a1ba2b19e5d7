package onredis_test

import (
	"context"
	"fmt"
	"log"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/embedded/redisd"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/textbook/onredis"
)

func Example() {
	ctx := context.Background()
	server, err := redisd.Listen() // a Redis in this process
	if err != nil {
		log.Fatal(err)
	}
	defer server.Close()
	client := redis.NewClient(&redis.Options{Addr: server.Addr(), ContextTimeoutEnabled: true})
	defer client.Close()

	locker := onredis.Locker{Client: client}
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
