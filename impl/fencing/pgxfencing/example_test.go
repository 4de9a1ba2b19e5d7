package pgxfencing_test

import (
	"context"
	"fmt"
	"log"
	"os"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	_ "github.com/lockstep-sim/lockstep/impl/drivers/postgres"
	"github.com/lockstep-sim/lockstep/impl/fencing/pgxfencing"
	"github.com/lockstep-sim/lockstep/impl/fencing/sqlfencing"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// The database at DATABASE_URL has a table accounts (id, balance, token).
func Example() {
	ctx := context.Background()
	pool, err := pgxpool.New(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	defer pool.Close()
	locks, err := lock.Open(ctx, os.Getenv("DATABASE_URL"))
	if err != nil {
		log.Fatal(err)
	}
	defer locks.Close()

	accounts := sqlfencing.Fence{Table: "accounts", Key: "id", Token: "token"}
	err = lock.DoTx(ctx, locks, "account:7", pgxfencing.Begin(pool, pgx.TxOptions{}),
		func(ctx context.Context, tx pgxfencing.Tx) error {
			return accounts.UpdateHeld(ctx, pgxfencing.On(tx), 7, "balance = balance - ?", 30)
		})
	if err != nil {
		fmt.Println(err)
	}
}
