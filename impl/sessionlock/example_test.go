package sessionlock_test

import (
	"context"
	"database/sql"
	"fmt"
	"log"

	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sessionlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

func Example() {
	db, err := sql.Open("pgx", "postgres://localhost/shop") // a pool for locks only
	if err != nil {
		log.Fatal(err)
	}
	defer db.Close()
	m, err := sessionlock.New(db, sessionlock.Config{Dialect: dialect.Postgres()})
	if err != nil {
		log.Fatal(err)
	}
	defer m.Close()

	err = lock.Do(context.Background(), m, "report", func(ctx context.Context) error {
		fmt.Println("writing the report") // ctx ends if the session is lost
		return nil
	})
	if err != nil {
		log.Print(err)
	}
}

// Another program shares the lock "report" by locking the same number.
func ExampleAdvisoryKey() {
	fmt.Printf("SELECT pg_advisory_lock(%d)\n", sessionlock.AdvisoryKey("report"))
	// Output: SELECT pg_advisory_lock(-8908523020745054052)
}
