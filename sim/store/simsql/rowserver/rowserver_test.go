package rowserver

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"
	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/plain/inrow"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func wantErr(t *testing.T, err, want error) {
	t.Helper()
	if !errors.Is(err, want) {
		t.Fatalf("error %v, want %v", err, want)
	}
}

func newMutex(t *testing.T, db *sql.DB, clk clock.Clock) *rowlock.Mutex {
	t.Helper()
	m, err := rowlock.NewMutex(db, rowlock.MutexConfig{Dialect: dialect.Postgres(), Clock: clk})
	wantErr(t, err, nil)
	t.Cleanup(func() { wantErr(t, errors.Join(m.Close(), db.Close()), nil) })
	return m
}

// onBoth runs a test on the stand-in, in virtual time, and on PostgreSQL.
func onBoth(t *testing.T, test func(*testing.T, *sql.DB, *rowlock.Mutex)) {
	t.Run("stand-in", func(t *testing.T) {
		synctest.Test(t, func(t *testing.T) {
			db := sql.OpenDB(New())
			test(t, db, newMutex(t, db, Clock()))
		})
	})
	t.Run("postgres", func(t *testing.T) {
		db, err := sql.Open("pgx", realserver.Postgres(t).DSN())
		wantErr(t, err, nil)
		m := newMutex(t, db, nil)
		wantErr(t, m.CreateSchema(t.Context()), nil)
		test(t, db, m)
	})
}

func noWork(context.Context) error { return nil }

func TestServer_losesNoUpdate(t *testing.T) {
	onBoth(t, func(t *testing.T, db *sql.DB, m *rowlock.Mutex) {
		const workers, rounds = 8, 20
		var counter atomic.Int64
		increment := func(context.Context) error {
			seen := counter.Load()
			runtime.Gosched()
			counter.Store(seen + 1)
			return nil
		}
		plain := inrow.Lock{DB: db, Key: "k", Wait: time.Minute}
		var wg sync.WaitGroup
		for range workers {
			wg.Go(func() {
				for range rounds {
					err := errors.Join(plain.Do(t.Context(), increment), lock.Do(t.Context(), m, "k", increment))
					if err != nil {
						t.Error(err)
					}
				}
			})
		}
		wg.Wait()
		if got := counter.Load(); got != 2*workers*rounds {
			t.Errorf("the counter is %d, want %d", got, 2*workers*rounds)
		}
	})
}

func TestServer_lockTimeout(t *testing.T) {
	onBoth(t, func(t *testing.T, db *sql.DB, m *rowlock.Mutex) {
		lease, err := m.Acquire(t.Context(), "k")
		wantErr(t, err, nil)
		for _, wait := range []time.Duration{0, 1200 * time.Millisecond} { // the holder checks after 1 s
			began := time.Now()
			wantErr(t, inrow.Lock{DB: db, Key: "k", Wait: wait}.Do(t.Context(), noWork), inrow.ErrHeld)
			_, exact := db.Driver().(*Server)
			if took := time.Since(began); took < wait || exact && took != wait {
				t.Errorf("a wait of %v took %v", wait, took)
			}
		}
		_, err = m.TryAcquire(t.Context(), "k")
		wantErr(t, err, lock.ErrHeld)
		wantErr(t, lease.Release(t.Context()), nil)
	})
}

func TestServer_cancelledWait(t *testing.T) {
	onBoth(t, func(t *testing.T, db *sql.DB, m *rowlock.Mutex) {
		soon := func() context.Context {
			ctx, cancel := context.WithCancel(t.Context())
			time.AfterFunc(600*time.Millisecond, cancel) // two of them outlast the holder's first ping
			return ctx
		}
		plain := inrow.Lock{DB: db, Key: "k", Wait: time.Minute}
		err := plain.Do(t.Context(), func(context.Context) error {
			wantErr(t, plain.Do(soon(), noWork), context.Canceled)
			wantErr(t, lock.Do(soon(), m, "k", noWork), context.Canceled)
			return nil
		})
		wantErr(t, err, nil)
		wantErr(t, plain.Do(t.Context(), noWork), nil) // the row has not gone to a former waiter
	})
}

func TestServer_timerCancelledWhileFiring(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := New()
		for range 100 {
			s.mu.Lock()
			cancel := s.after(0, func() { t.Error("a cancelled timer ran") })
			runtime.Gosched()
			cancel()
			s.mu.Unlock()
		}
	})
}

func TestServer_refusesOtherStatements(t *testing.T) {
	db := sql.OpenDB(New())
	defer db.Close()
	for _, statement := range []string{
		"SET statement_timeout = 1", "SELECT 1; VACUUM", "SET LOCAL lock_timeout = 5", "SAVEPOINT a", "DROP TABLE lockstep_rows",
	} {
		_, err := db.ExecContext(t.Context(), statement)
		if !errors.Is(err, errors.ErrUnsupported) || !strings.Contains(err.Error(), statement) {
			t.Errorf("%s: %v", statement, err)
		}
	}
}

func TestServer_limits(t *testing.T) {
	ctx, db := t.Context(), sql.OpenDB(New())
	m := newMutex(t, db, Clock())
	wantErr(t, m.CreateSchema(ctx), errors.ErrUnsupported)
	_, err := m.Inspect(ctx, "k")
	wantErr(t, err, errors.ErrUnsupported)
	for _, options := range []sql.TxOptions{{Isolation: sql.LevelSerializable}, {Isolation: sql.LevelReadCommitted, ReadOnly: true}} {
		_, err = db.BeginTx(ctx, &options)
		wantErr(t, err, errors.ErrUnsupported)
	}
	lease, err := m.Acquire(ctx, "k")
	wantErr(t, err, nil)
	err = rowlock.InLease(ctx, lease, func(context.Context, *rowlock.Tx) error { return nil })
	if !errors.Is(err, errors.ErrUnsupported) || !strings.Contains(err.Error(), "InLease") {
		t.Errorf("InLease: %v", err)
	}

	_, err = newMutex(t, sql.OpenDB(New()), nil).Acquire(ctx, "k") // without Clock, it fails and does not wait
	wantErr(t, err, errors.ErrUnsupported)
}

func TestOpen_embeddedRow(t *testing.T) {
	c, err := lock.Open(t.Context(), "embedded:row")
	wantErr(t, err, nil)
	wantErr(t, lock.Do(t.Context(), c, "k", func(ctx context.Context) error {
		_, err := c.TryAcquire(ctx, "k")
		wantErr(t, err, lock.ErrHeld)
		return nil
	}), nil)
	wantErr(t, c.Close(), nil)
	_, err = c.Acquire(t.Context(), "k")
	wantErr(t, err, lock.ErrClosed)

	_, err = lock.Open(t.Context(), "embedded:row?ttl=5s")
	wantErr(t, err, lock.ErrInvalid)
}

func TestServer_manyKeys(t *testing.T) {
	db := sql.OpenDB(New())
	defer db.Close()
	for i := range 2 * sqltext.MaxRows {
		wantErr(t, inrow.Lock{DB: db, Key: fmt.Sprint("Ké y\\", i)}.Do(t.Context(), noWork), nil)
	}
}
