package sqlfencing_test

import (
	"context"
	"sync"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/realserver"
)

// slowFirstCall keeps the first call at work until the database has ended the second
// call's wait, which takes rowlock.DefaultWait.
func slowFirstCall(t *testing.T, w *world) {
	if w.Kind() != dialect.KindSQLite {
		realserver.Slow(t)
	}
	i, transfer, count := w.transfers(t)
	var second sync.WaitGroup
	_, _, err := i.Do(t.Context(), "request", func(ctx context.Context, tx *rowlock.Tx) (string, error) {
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
	if wantErr(t, "first Do", err, rowlock.ErrWaitTimeout); calls != 1 {
		t.Errorf("work ran %d times", calls)
	}
}
