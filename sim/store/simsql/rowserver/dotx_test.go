package rowserver

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-sim/lockstep/impl/plain/inrow"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// withStock is like onBoth, with 100 mugs in a table and a plain lock.
func withStock(t *testing.T, test func(*testing.T, inrow.Lock)) {
	onBoth(t, func(t *testing.T, db *sql.DB, _ *rowlock.Mutex) {
		_, err := db.Exec("CREATE TABLE stock (item text PRIMARY KEY, quantity int)")
		wantErr(t, err, nil)
		_, err = db.Exec("INSERT INTO stock VALUES ($1, $2)", "mug", 100)
		wantErr(t, err, nil)
		test(t, inrow.Lock{DB: db, Key: "k", Wait: time.Minute})
	})
}

// sell loses updates unless it runs under a lock.
func sell(ctx context.Context, tx *sql.Tx) error {
	var n int
	if err := tx.QueryRowContext(ctx, "SELECT quantity FROM stock WHERE item = $1", "mug").Scan(&n); err != nil {
		return err
	}
	_, err := tx.ExecContext(ctx, "UPDATE stock SET quantity = $1 WHERE item = $2", n-1, "mug")
	return err
}

// wantMugs checks the stock, and that the lock is free.
func wantMugs(t *testing.T, l inrow.Lock, want int) {
	t.Helper()
	var got int
	wantErr(t, l.DoTx(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
		return tx.QueryRowContext(ctx, "SELECT quantity FROM stock").Scan(&got)
	}), nil)
	if got != want {
		t.Errorf("there are %d mugs, want %d", got, want)
	}
}

func TestDoTx_losesNoUpdate(t *testing.T) {
	withStock(t, func(t *testing.T, l inrow.Lock) {
		var wg sync.WaitGroup
		for range 8 {
			wg.Go(func() {
				for range 10 {
					if err := l.DoTx(t.Context(), sell); err != nil {
						t.Error(err)
					}
				}
			})
		}
		wg.Wait()
		wantMugs(t, l, 20)
	})
}

func TestDoTx_commitsNothing(t *testing.T) {
	failure := errors.New("the work failed")
	withStock(t, func(t *testing.T, l inrow.Lock) {
		for want, afterSale := range map[error]func(cancel func(), tx *sql.Tx) error{
			failure: func(func(), *sql.Tx) error { return failure },
			context.Canceled: func(cancel func(), _ *sql.Tx) error {
				cancel()
				return nil
			},
			pgx.ErrTxCommitRollback: func(_ func(), tx *sql.Tx) error {
				_, _ = tx.Exec("INSERT INTO stock VALUES ('mug', 1)") // the work ignores this error
				return nil
			},
		} {
			ctx, cancel := context.WithCancel(t.Context())
			err := l.DoTx(ctx, func(ctx context.Context, tx *sql.Tx) error {
				wantErr(t, sell(ctx, tx), nil)
				return afterSale(cancel, tx)
			})
			cancel()
			wantErr(t, err, want)
			wantMugs(t, l, 100)
		}
	})
}

func TestDoTx_panicFreesTheLock(t *testing.T) {
	withStock(t, func(t *testing.T, l inrow.Lock) {
		defer func() {
			if recover() == nil {
				t.Error("the panic did not reach the caller")
			}
			wantMugs(t, l, 100)
		}()
		_ = l.DoTx(t.Context(), func(ctx context.Context, tx *sql.Tx) error { panic(sell(ctx, tx)) })
	})
}

func TestDoTx_waitLimitsOnlyTheLock(t *testing.T) {
	withStock(t, func(t *testing.T, l inrow.Lock) {
		other, err := l.DB.Begin()
		wantErr(t, err, nil)
		wantErr(t, sell(t.Context(), other), nil)
		defer other.Rollback() //nolint:errcheck // it only has to end

		l.Wait = 20 * time.Millisecond
		err = l.DoTx(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
			wantErr(t, l.DoTx(ctx, sell), inrow.ErrHeld)
			ctx, cancel := context.WithTimeout(ctx, 10*l.Wait)
			defer cancel()
			return sell(ctx, tx) // it waits for the other transaction
		})
		wantErr(t, err, context.DeadlineExceeded)
	})
}

func TestDoTx_deadlockWithTheLock(t *testing.T) {
	withStock(t, func(t *testing.T, l inrow.Lock) {
		wantMugs(t, l, 100) // the lock's row exists now
		other, err := l.DB.Begin()
		wantErr(t, err, nil)
		wantErr(t, sell(t.Context(), other), nil)
		otherErr := make(chan error, 1)
		err = l.DoTx(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
			go func() {
				_, err := other.Exec("SELECT name FROM lockstep_rows WHERE name = 'k' FOR UPDATE")
				otherErr <- errors.Join(err, other.Commit())
			}()
			return sell(ctx, tx)
		})
		if a, b := sqlState(err), sqlState(<-otherErr); a+b != "40P01" {
			t.Errorf("the transactions end with %q and %q, want one victim of a deadlock", a, b)
		}
		wantMugs(t, l, 99)
	})
}

// At REPEATABLE READ, the second caller's snapshot would be from before its wait, and it would find the seat free.
func TestDoTx_defaultIsRepeatableRead(t *testing.T) {
	db, err := sql.Open("pgx", realserver.Postgres(t, "default_transaction_isolation=repeatable read").DSN())
	wantErr(t, err, nil)
	defer db.Close()
	_, err = db.Exec("CREATE TABLE lockstep_rows (name text PRIMARY KEY); CREATE TABLE bookings (seat int)")
	wantErr(t, err, nil)
	errTaken := errors.New("the seat is taken")
	book := func(ctx context.Context, tx *sql.Tx) error {
		var n int
		if err := tx.QueryRowContext(ctx, "SELECT count(*) FROM bookings").Scan(&n); err != nil || n > 0 {
			return cmp.Or(err, errTaken)
		}
		_, err := tx.ExecContext(ctx, "INSERT INTO bookings VALUES (1)")
		return err
	}

	l := inrow.Lock{DB: db, Key: "seat", Wait: time.Minute}
	second := make(chan error, 1)
	wantErr(t, l.DoTx(t.Context(), func(ctx context.Context, tx *sql.Tx) error {
		go func() { second <- l.DoTx(t.Context(), book) }()
		const waiters = "SELECT count(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'"
		for waiting := 0; waiting == 0 && len(second) == 0; {
			wantErr(t, db.QueryRowContext(ctx, waiters).Scan(&waiting), nil)
		}
		return book(ctx, tx)
	}), nil)
	wantErr(t, <-second, errTaken)
}

// database/sql rolls a transaction back as soon as the context of its BeginTx ends.
func TestDo_holdsUntilCancelledWorkReturns(t *testing.T) {
	withStock(t, func(t *testing.T, l inrow.Lock) {
		rival := inrow.Lock{DB: l.DB, Key: l.Key, Wait: 200 * time.Millisecond}
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		wantErr(t, l.Do(ctx, func(context.Context) error {
			cancel()
			wantErr(t, rival.Do(t.Context(), noWork), inrow.ErrHeld)
			return nil
		}), nil)
		wantErr(t, rival.Do(t.Context(), noWork), nil)
	})
}
