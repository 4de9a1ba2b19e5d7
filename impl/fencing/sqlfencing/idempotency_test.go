package sqlfencing_test

import (
	"context"
	"sync"
	"testing"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

// slowFirstCall lets the lock timeout, rowlock.DefaultWait, end the second call's wait.
func slowFirstCall(t *testing.T, w *world) {
	if w.Kind() != dialect.KindSQLite {
		realserver.Slow(t)
	}
	w.outlastWait(t, func() {})
}

// statementTimeout lets a limit on statements end the second call's wait.
func statementTimeout(t *testing.T, w *world) {
	set, ok := map[string][2]string{
		"postgres": {"ALTER ROLE CURRENT_USER SET statement_timeout = 200", "ALTER ROLE CURRENT_USER RESET statement_timeout"},
		"mariadb":  {"SET GLOBAL max_statement_time = 0.2", "SET GLOBAL max_statement_time = 0"},
	}[w.Name]
	if !ok {
		return // the other databases cannot limit the time of an INSERT
	}
	admin, err := w.DB.Conn(t.Context())
	must(t, err)
	defer admin.Close()
	w.DB.SetMaxIdleConns(0) // the setting applies to new sessions
	defer w.DB.SetMaxIdleConns(2)
	defer admin.ExecContext(t.Context(), set[1])
	w.outlastWait(t, func() {
		_, err := admin.ExecContext(t.Context(), set[0])
		must(t, err)
	})
}

// outlastWait sends a request twice. The first call runs between, starts the second one,
// and goes on working until that one has rolled back once.
func (w *world) outlastWait(t *testing.T, between func()) {
	i, transfer, count := w.transfers(t)
	var second sync.WaitGroup
	_, _, err := i.Do(t.Context(), "request", func(ctx context.Context, tx *rowlock.Tx) (string, error) {
		between()
		waitEnded := make(chan struct{})
		w.Tap.On("ROLLBACK", func(_ context.Context, send func() error) error {
			defer close(waitEnded)
			return send()
		})
		second.Go(func() {
			if result, replayed, err := i.Do(t.Context(), "request", transfer); result != "receipt 17" || !replayed || err != nil {
				t.Errorf("second Do = %q, %v, %v; want the first one's result", result, replayed, err)
			}
		})
		<-waitEnded
		return transfer(ctx, tx)
	})
	second.Wait()
	if n := count(); err != nil || n != 1 {
		t.Errorf("first Do = %v after %d transfers", err, n)
	}
}

// waitCancelled also covers a wait of work, which keeps its limit.
func waitCancelled(t *testing.T, w *world) {
	i, transfer, _ := w.transfers(t)
	calls, waiting := 0, "INSERT"
	if w.Kind() == dialect.KindSQLite {
		waiting = "BEGIN"
	}
	_, _, err := i.Do(t.Context(), "request", func(context.Context, *rowlock.Tx) (string, error) {
		calls++
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		w.Tap.On(waiting, func(context.Context, func() error) error {
			cancel()
			return rowlock.ErrWaitTimeout
		})
		_, _, err := i.Do(ctx, "request", transfer)
		wantErr(t, "second Do", err, context.Canceled)
		return "", rowlock.ErrWaitTimeout
	})
	wantErr(t, "first Do", err, rowlock.ErrWaitTimeout)
	if calls != 1 {
		t.Errorf("work ran %d times", calls)
	}
}

// waitersDeadlock makes a call the victim of other waiters more often than InTx tries.
func waitersDeadlock(t *testing.T, w *world) {
	if w.Kind() != dialect.KindMySQL {
		return // elsewhere a waiter holds no lock
	}
	i, transfer, count := w.transfers(t)
	for range 6 {
		w.Tap.On("INSERT", func(context.Context, func() error) error { return &mysql.MySQLError{Number: 1213} })
	}
	if _, _, err := i.Do(t.Context(), "request", transfer); err != nil || count() != 1 {
		t.Errorf("Do = %v after %d transfers", err, count())
	}
}

// procedureCommits commits the request's key before its work is done.
func procedureCommits(t *testing.T, w *world) {
	if w.Kind() != dialect.KindMySQL {
		return // elsewhere a procedure cannot commit its caller's transaction
	}
	i, transfer, count := w.transfers(t)
	w.Exec(t, "CREATE PROCEDURE "+w.table("commits")+"() COMMIT")
	_, _, err := i.Do(t.Context(), "request", func(ctx context.Context, tx *rowlock.Tx) (string, error) {
		_, _ = tx.Exec(ctx, "CALL "+w.table("commits")+"()")
		return transfer(ctx, tx)
	})
	wantErr(t, "Do", err, rowlock.ErrAborted)
	_, _, err = i.Do(t.Context(), "request", transfer)
	wantErr(t, "the retry", err, lock.ErrUnknownOutcome)
	if n := count(); n != 0 {
		t.Errorf("%d transfers after the transaction had ended", n)
	}

	w.Exec(t, "DELETE FROM "+w.table("requests"))
	if _, replayed, err := i.Do(t.Context(), "request", transfer); replayed || err != nil {
		t.Errorf("Do without the key's row = %v, %v", replayed, err)
	}
}
