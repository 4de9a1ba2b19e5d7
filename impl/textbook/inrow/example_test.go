package inrow_test

import (
	"context"
	"database/sql"
	"fmt"
	"log"
	"os"
	"testing"

	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/textbook/inrow"
)

func Example() {
	ctx := context.Background()
	db, err := sql.Open("pgx", os.Getenv("DATABASE_URL")) // with the table lockstep_rows
	if err != nil {
		log.Fatal(err)
	}
	defer db.Close()

	locker := inrow.Locker{DB: db}
	err = lock.Do(ctx, locker, "order:42", func(ctx context.Context) error {
		fmt.Println("shipping order 42")

		_, err := locker.TryAcquire(ctx, "order:42")
		fmt.Println("anybody else:", err)
		return nil
	})
	if err != nil {
		log.Fatal(err) // lock.ErrNotHeld means that the lock may have been lost during the work
	}
}

func TestExample_postgres(t *testing.T) {
	const want = "shipping order 42\nanybody else: lock not acquired: another owner holds it\n"
	postgres(t).RunExample(t, Example, want)
}
