package rowlock_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/pinned/pinnedtest"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

var pinnedTests = suite{
	"Mutex_pinned":          mutexPinned,
	"Acquire_otherEngine":   acquireOnOtherEngine,
	"Acquire_leastRights":   acquireWithLeastRights,
	"TryAcquire_racedToRow": racedToRow,
	"Close_undoesWrites":    closeUndoesWrites,
	"Close_duringInLease":   closeDuringInLease,
}

func mutexPinned(t *testing.T, w *world) {
	w.mutex(t, rowlock.MutexConfig{})
	pinnedtest.Subject{
		Backend: w.Backend, Waiters: w.waiters, NoFree: w.Kind() == dialect.KindMySQL,
		Lock: "FOR UPDATE", Check: map[dialect.Kind]string{dialect.KindPostgres: "SHOW default", dialect.KindMySQL: "SELECT NOT"}[w.Kind()],
		Unlock: "COMMIT",
		New: func(t *testing.T, slice, timeout time.Duration) pinnedtest.Locker {
			return w.mutex(t, rowlock.MutexConfig{CheckEvery: 20 * time.Millisecond, Slice: slice, RequestTimeout: timeout})
		},
	}.Run(t)
}

func acquireOnOtherEngine(t *testing.T, w *world) {
	w.only(t, dialect.KindMySQL)
	m := w.mutex(t, rowlock.MutexConfig{})
	w.Exec(t, "ALTER TABLE "+w.table("rows")+" ENGINE = MyISAM")
	_, err := m.Acquire(t.Context(), key)
	wantErr(t, "Acquire", err, lock.ErrInvalid)
}

func acquireWithLeastRights(t *testing.T, w *world) {
	w.only(t, dialect.KindPostgres) // the MariaDB user of the tests may not grant
	w.mutex(t, rowlock.MutexConfig{})
	table := w.table("rows")
	w.Exec(t, "CREATE USER plain")
	w.Exec(t, "GRANT SELECT, INSERT ON "+table+" TO plain")
	dsn := strings.NewReplacer("postgres@", "plain@", "lockstep:lockstep@", "plain@").Replace(w.Server.DSN())
	db, d, err := sqltest.Dial(w.Name, dsn)
	pinnedtest.Want(t, err)
	defer db.Close()
	m, err := rowlock.NewMutex(db, rowlock.MutexConfig{Dialect: d, Table: table})
	pinnedtest.Want(t, err)
	_, err = m.Acquire(t.Context(), key)
	wantErr(t, "Acquire without UPDATE", err, lock.ErrNotAcquired)
	wantNot(t, "Acquire without UPDATE", err, lock.ErrUnknownOutcome)
	w.Exec(t, "GRANT UPDATE ON "+table+" TO plain")
	release(t, acquire(t, m))
}

// Another client creates and locks the row just before the insert.
func racedToRow(t *testing.T, w *world) {
	m := w.mutex(t, rowlock.MutexConfig{RequestTimeout: 40 * time.Second})
	defer m.Close()
	w.Tap.On("INSERT", func(ctx context.Context, send func() error) error {
		_, err := m.TryAcquire(ctx, key)
		wantErr(t, "the faster TryAcquire", err, nil)
		return send()
	})
	_, err := m.TryAcquire(t.Context(), key)
	wantErr(t, "the slower TryAcquire", err, lock.ErrHeld)
}

func closeUndoesWrites(t *testing.T, w *world) {
	m, table := w.mutex(t, rowlock.MutexConfig{}), w.numbers(t, 1)
	lease := acquire(t, m)
	wantErr(t, "InLease", writeInLease(t.Context(), lease, table, 1, nothing), nil)
	wantErr(t, "Close", m.Close(), nil)
	wantErr(t, "Release", lease.Release(t.Context()), lock.ErrNotHeld)
	w.wantNumber(t, table, 1, 0)
}

func closeDuringInLease(t *testing.T, w *world) {
	m, table := w.mutex(t, rowlock.MutexConfig{RequestTimeout: time.Minute}), w.numbers(t, 1)
	closed := make(chan error)
	err := rowlock.InLease(t.Context(), acquire(t, m), func(ctx context.Context, tx *rowlock.Tx) error {
		go func() { closed <- m.Close() }()
		<-ctx.Done()
		_, err := tx.Exec(t.Context(), "UPDATE "+table+" SET value = 1")
		return err
	})
	wantErr(t, "InLease", err, lock.ErrNotHeld)
	wantErr(t, "Close", <-closed, nil)
	w.wantNumber(t, table, 1, 0)
}
