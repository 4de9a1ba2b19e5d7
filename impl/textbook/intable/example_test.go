package intable_test

import (
	"context"
	"fmt"
	"log"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/embedded/sqlite"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/textbook/intable"
)

func Example() {
	ctx := context.Background()
	db, err := sqlite.Open(ctx, sqlite.Config{Clock: clock.Real()}) // stands in for PostgreSQL, and has now_ms()
	if err != nil {
		log.Fatal(err)
	}
	defer db.Close()
	_, err = db.Exec("CREATE TABLE locks (name text PRIMARY KEY, owner text, token bigint, expires_ms bigint)")
	if err != nil {
		log.Fatal(err)
	}

	locker := intable.Locker{DB: db.DB}
	err = lock.Do(ctx, locker, "order:42", func(ctx context.Context) error {
		token, _ := lock.TokenFrom(ctx)
		fmt.Println("shipping order 42 with token", token) // pass ctx to the work: it ends if the lock is lost

		_, err := locker.TryAcquire(ctx, "order:42")
		fmt.Println("anybody else:", err)
		return nil
	})
	if err != nil {
		log.Fatal(err)
	}
	// Output:
	// shipping order 42 with token 1
	// anybody else: lock not acquired: another owner holds it
}
