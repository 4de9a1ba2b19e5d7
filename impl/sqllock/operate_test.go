package sqllock_test

import (
	"context"
	"database/sql/driver"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

var operatorTests = suite{
	"Free_keepsTokens":          freeKeepsTokens,
	"Renew_deletedRow":          deletedRow,
	"Close_endsWaitsAndLeases":  closeEndsAll,
	"Acquire_lateCleanUp":       lateCleanUp,
	"TryAcquire_exhaustedPool":  exhaustedPool,
	"TryAcquire_driverDeclines": driverDeclines,
	"Ping_otherEngine":          otherEngine,
}

var must = sqltest.Must

func freeKeepsTokens(t *testing.T, w *world) {
	operator := w.mutex(t, sqllock.Config{})
	lease := acquire(t, w.mutex(t, sqllock.Config{TTL: time.Hour, RenewEvery: 20 * time.Millisecond}))
	_, err := operator.TryAcquire(t.Context(), key)
	wantErr(t, "TryAcquire", err, lock.ErrHeld)
	state, err := operator.Inspect(t.Context(), key)
	must(t, err)
	h := state.Holders[0]
	if h.Owner != lease.Owner() || h.Token != 1 || h.Remaining.Round(time.Hour) != time.Hour {
		t.Errorf("holder %+v, want %s with token 1 for an hour", h, lease.Owner())
	}
	must(t, operator.Free(t.Context(), key, h))
	<-lease.Done()
	wantErr(t, "Err", lease.Err(), lock.ErrLost)
	if state, err := operator.Inspect(t.Context(), key); err != nil || len(state.Holders) != 0 {
		t.Errorf("Inspect after Free = %+v, %v", state, err)
	}
	for want := range int64(2) {
		w.age(t, time.Hour)
		if n, err := operator.CleanUp(t.Context(), time.Minute); n != want || err != nil {
			t.Fatalf("CleanUp = %d, %v; want %d", n, err, want)
		}
	}
	next := acquire(t, operator)
	if token := tokenOf(t, next); token != 2 {
		t.Errorf("next token %d, want 2", token)
	}
	wantErr(t, "second Free", operator.Free(t.Context(), key, h), lock.ErrNotHeld)
	release(t, next)
}

func deletedRow(t *testing.T, w *world) {
	lease := acquire(t, w.mutex(t, sqllock.Config{TTL: time.Hour, RenewEvery: 20 * time.Millisecond}))
	w.Exec(t, "DELETE FROM "+w.table)
	<-lease.Done()
	wantErr(t, "Err", lease.Err(), lock.ErrLost)
}

func closeEndsAll(t *testing.T, w *world) {
	m := w.mutex(t, sqllock.Config{PollMin: time.Hour})
	lease := acquire(t, m)
	result := sqltest.Wait(t, m, key)
	must(t, m.Close())
	must(t, m.Close())
	_, err := result()
	wantErr(t, "Acquire", err, lock.ErrClosed)
	wantErr(t, "Err", lease.Err(), lock.ErrClosed)
	release(t, acquire(t, w.mutex(t, sqllock.Config{})))
}

func lateCleanUp(t *testing.T, w *world) {
	m := w.mutex(t, sqllock.Config{})
	var abandoned string
	w.Tap.LoseReply("INSERT")
	w.Tap.On("SET owner = ''", func(context.Context, func() error) error {
		abandoned, _, _ = w.row(t)
		return sqltest.ErrCut
	})
	lease, err := m.Acquire(t.Context(), key, lock.WithTTL(time.Hour))
	must(t, err)
	wantErr(t, "the late clean-up", m.ReleaseAs(t.Context(), key, abandoned), lock.ErrNotHeld)
	release(t, lease)
}

func exhaustedPool(t *testing.T, w *world) {
	conn, err := w.DB.Conn(t.Context())
	must(t, err)
	defer conn.Close()
	w.DB.SetMaxIdleConns(0)
	w.DB.SetMaxOpenConns(1)
	defer w.DB.SetMaxIdleConns(2)
	defer w.DB.SetMaxOpenConns(0)
	_, err = w.mutex(t, sqllock.Config{RequestTimeout: time.Millisecond}).TryAcquire(t.Context(), key)
	wantErr(t, "TryAcquire", err, context.DeadlineExceeded)
	wantNot(t, "TryAcquire", err, lock.ErrUnknownOutcome)
	wantNot(t, "TryAcquire", err, lock.ErrHeld)
}

func driverDeclines(t *testing.T, w *world) {
	for _, err := range []error{driver.ErrSkip, driver.ErrBadConn} {
		w.failWith("INSERT", 1, err)
		release(t, acquire(t, w.mutex(t, sqllock.Config{})))
	}
}

func otherEngine(t *testing.T, w *world) {
	m := w.mutex(t, sqllock.Config{})
	must(t, m.Ping(t.Context()))
	if w.Kind() == dialect.KindMySQL {
		w.Exec(t, "ALTER TABLE "+w.table+"_floor ENGINE = MEMORY")
		wantErr(t, "Ping", m.Ping(t.Context()), lock.ErrInvalid)
		wantErr(t, "CreateSchema", m.CreateSchema(t.Context()), lock.ErrInvalid)
	}
}
