package pgxfencing_test

import (
	"context"
	"errors"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-sim/lockstep/impl/fencing"
	"github.com/lockstep-sim/lockstep/impl/fencing/pgxfencing"
	"github.com/lockstep-sim/lockstep/impl/fencing/sqlfencing"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

var must = sqltest.Must

func TestBegin_inDoTx(t *testing.T) {
	url := realserver.Postgres(t).DSN()
	conn, err := pgx.Connect(t.Context(), url)
	must(t, err)
	defer conn.Close(t.Context())
	_, err = conn.Exec(t.Context(), "CREATE TABLE accounts (id INT PRIMARY KEY, balance INT, token BIGINT);"+
		"INSERT INTO accounts VALUES (7, 100, 0), (8, 100, 99)")
	must(t, err)
	locks, err := lock.Open(t.Context(), url+"&dial=1m")
	must(t, err)
	defer locks.Close()

	t.Setenv("DATABASE_URL", url)
	Example() // the only withdrawal that commits

	withdraw := func(ctx context.Context, tx pgxfencing.Tx, id int) error {
		accounts := sqlfencing.Fence{Table: "accounts", Key: "id", Token: "token"}
		return accounts.UpdateHeld(ctx, pgxfencing.On(tx), id, "balance = balance - ?", 1)
	}
	for want, fail := range map[error]func(context.Context, pgxfencing.Tx) error{
		fencing.ErrStale:    func(ctx context.Context, tx pgxfencing.Tx) error { return withdraw(ctx, tx, 8) },
		sqlfencing.ErrNoRow: func(ctx context.Context, tx pgxfencing.Tx) error { return withdraw(ctx, tx, 9) },
		lock.ErrReleased: func(ctx context.Context, _ pgxfencing.Tx) error {
			lease, _ := lock.LeaseFrom(ctx)
			return lease.Release(t.Context())
		},
	} {
		err := lock.DoTx(t.Context(), locks, "account:7", pgxfencing.Begin(conn, pgx.TxOptions{}),
			func(ctx context.Context, tx pgxfencing.Tx) error {
				must(t, withdraw(ctx, tx, 7))
				return fail(ctx, tx)
			})
		var balance, token int
		must(t, conn.QueryRow(t.Context(), "SELECT balance, token FROM accounts WHERE id = 7").Scan(&balance, &token))
		if !errors.Is(err, want) || balance != 70 || token != 1 {
			t.Errorf("DoTx = %v, balance %d, token %d; want %v, 70, 1", err, balance, token, want)
		}
	}
}
