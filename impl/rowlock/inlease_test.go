package rowlock_test

import (
	"context"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
)

var inLeaseTests = suite{
	"what is written in the lease counts from the release on": inLeaseCounts,
	"it is undone when the lock is lost":                      inLeaseUndone,
	"work in the lease that fails leaves the lock":            inLeaseFails,
	"work in the lease that panics costs the lock":            inLeasePanics,
	"a context that ends during a statement costs the lock":   inLeaseCancelled,
	"the signs of life go on after work in the lease":         inLeaseStaysWatched,
	"only the lease of a mutex has a transaction":             inLeaseOfOthers,
}

// writeInLease sets a number in the transaction of the lease, then calls after.
func writeInLease(ctx context.Context, lease lock.Lease, table string, value int, after func() error) error {
	return rowlock.InLease(ctx, lease, func(ctx context.Context, tx *rowlock.Tx) error {
		if _, err := tx.Exec(ctx, "UPDATE "+table+" SET value = ? WHERE id = 1", value); err != nil {
			return err
		}
		return after()
	})
}

func nothing() error { return nil }

func inLeaseCounts(t *testing.T, w *world) {
	m, table := w.mutex(t, rowlock.MutexConfig{}), w.numbers(t, 1)
	lease := acquire(t, m)
	for _, value := range []int{1, 2} {
		if err := writeInLease(t.Context(), lease, table, value, nothing); err != nil {
			t.Fatal(err)
		}
		w.wantNumber(t, table, 1, 0)
	}
	release(t, lease)
	w.wantNumber(t, table, 1, 2)
	wantErr(t, "InLease after the release", writeInLease(t.Context(), lease, table, 3, nothing), lock.ErrNotHeld)
	w.wantNumber(t, table, 1, 2)
}

func inLeaseUndone(t *testing.T, w *world) {
	m, table := w.mutex(t, rowlock.MutexConfig{CheckEvery: time.Hour}), w.numbers(t, 1)
	lease := acquire(t, m)
	if err := writeInLease(t.Context(), lease, table, 1, nothing); err != nil {
		t.Fatal(err)
	}
	w.killConnections(t)
	wantErr(t, "InLease after the loss", writeInLease(t.Context(), lease, table, 2, nothing), lock.ErrNotHeld)
	wantErr(t, "Err", lease.Err(), lock.ErrLost)
	wantErr(t, "the release", lease.Release(t.Context()), lock.ErrNotHeld)
	w.wantNumber(t, table, 1, 0)
}

func inLeaseFails(t *testing.T, w *world) {
	m, table := w.mutex(t, rowlock.MutexConfig{}), w.numbers(t, 1)
	lease := acquire(t, m)
	err := writeInLease(t.Context(), lease, table, 1, func() error { return errWork })
	wantErr(t, "InLease", err, errWork)
	wantNot(t, "InLease", err, lock.ErrNotHeld)
	_, err = m.TryAcquire(t.Context(), key)
	wantErr(t, "TryAcquire of another", err, lock.ErrNotAcquired)
	release(t, lease)
	w.wantNumber(t, table, 1, 0)
}

func inLeasePanics(t *testing.T, w *world) {
	m, table := w.mutex(t, rowlock.MutexConfig{}), w.numbers(t, 1)
	lease := acquire(t, m)
	func() {
		defer func() {
			if recover() == nil {
				t.Error("the panic was swallowed")
			}
		}()
		_ = writeInLease(t.Context(), lease, table, 1, func() error { panic("work") })
	}()
	wantErr(t, "the release", lease.Release(t.Context()), lock.ErrNotHeld)
	w.wantNumber(t, table, 1, 0)
	release(t, acquire(t, m))
}

func inLeaseCancelled(t *testing.T, w *world) {
	m, table := w.mutex(t, rowlock.MutexConfig{}), w.numbers(t, 1)
	lease := acquire(t, m)
	ctx, cancel := context.WithCancel(t.Context())
	err := writeInLease(ctx, lease, table, 1, func() error {
		cancel()
		return nil // RELEASE SAVEPOINT is the statement that finds out
	})
	wantErr(t, "InLease", err, lock.ErrNotHeld)
	wantErr(t, "InLease", err, context.Canceled)
	w.wantNumber(t, table, 1, 0)
	release(t, acquire(t, m))
}

func inLeaseStaysWatched(t *testing.T, w *world) {
	m, table := w.mutex(t, rowlock.MutexConfig{CheckEvery: 10 * time.Millisecond}), w.numbers(t, 1)
	lease := acquire(t, m)
	if err := writeInLease(t.Context(), lease, table, 1, nothing); err != nil {
		t.Fatal(err)
	}
	w.killConnections(t)
	<-lease.Done()
	wantErr(t, "Err", lease.Err(), lock.ErrSessionExpired)
}

func inLeaseOfOthers(t *testing.T, w *world) {
	r, err := rowlock.NewRecord(w.DB, rowlock.RecordConfig{Dialect: w.Dialect, Table: w.table("record")})
	if err != nil {
		t.Fatal(err)
	}
	if err := r.CreateSchema(t.Context()); err != nil {
		t.Fatal(err)
	}
	lease := acquire(t, r)
	defer release(t, lease)
	wantErr(t, "InLease", writeInLease(t.Context(), lease, "none", 1, nothing), lock.ErrInvalid)
}
