package rowserver_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/rowserver"
)

func Example() {
	db := sql.OpenDB(rowserver.New())
	defer db.Close()
	locker, err := rowlock.NewMutex(db, rowlock.MutexConfig{Dialect: dialect.Postgres(), Clock: rowserver.Clock()})
	if err != nil {
		log.Fatal(err)
	}
	defer locker.Close()

	err = lock.Do(context.Background(), locker, "order:42", func(ctx context.Context) error {
		_, err := locker.TryAcquire(ctx, "order:42")
		fmt.Println("a second caller is refused:", errors.Is(err, lock.ErrHeld))
		return nil
	})
	fmt.Println("error:", err)
	// Output:
	// a second caller is refused: true
	// error: <nil>
}
