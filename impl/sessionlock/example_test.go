package sessionlock_test

import (
	"context"
	"database/sql"
	"fmt"
	"log"
	"os"
	"testing"

	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sessionlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// This example needs a PostgreSQL at DATABASE_URL.
func Example() {
	ctx := context.Background()
	dsn := os.Getenv("DATABASE_URL")

	db, err := sql.Open("pgx", dsn) // a pool for locks only
	if err != nil {
		log.Fatal(err)
	}
	defer db.Close()
	locker, err := sessionlock.New(db, sessionlock.Config{Dialect: dialect.Postgres()})
	if err != nil {
		log.Fatal(err)
	}
	defer locker.Close()
	err = lock.Do(ctx, locker, "order:42", func(ctx context.Context) error {
		fmt.Println("shipping order 42") // your work; ctx ends if the lock is lost
		return nil
	})
	fmt.Println("error:", err)
}

// Another program shares the lock "report" by locking the same number.
func ExampleAdvisoryKey() {
	fmt.Printf("SELECT pg_advisory_lock(%d)\n", sessionlock.AdvisoryKey("report"))
	// Output: SELECT pg_advisory_lock(-8908523020745054052)
}

func TestExample_postgres(t *testing.T) {
	sqltest.Postgres(t).RunExample(t, Example, "shipping order 42\nerror: <nil>\n")
}
