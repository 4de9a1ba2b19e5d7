package intable_test

import (
	"crypto/rand"
	"database/sql"
	"database/sql/driver"
	"errors"
	"runtime"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgconn/ctxwatch"
	"github.com/jackc/pgx/v5/stdlib"
	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/impl"
	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/embedded/sqlite"
	"github.com/lockstep-sim/lockstep/impl/internal/contract"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/locktest"
	"github.com/lockstep-sim/lockstep/impl/textbook/intable"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/testflag"
)

func TestMain(m *testing.M) {
	testflag.MostlyWaiting()
	goleak.VerifyTestMain(m)
}

const key = "order:1"

// ttl passes in real time on PostgreSQL. A request may take a third of it, which must be
// enough to connect on a busy machine.
const ttl = 6 * time.Second

var capabilities = locktest.Capabilities{TTL: ttl, Fencing: true, ReportsHeld: true, FinishesRelease: true}

func TestConformance_embedded(t *testing.T) {
	locktest.Run(t, locktest.Suite{Capabilities: capabilities, In: synctest.Test, Start: func(t *testing.T) locktest.Backend {
		return backend(t, inMemory(t))
	}})
}

func TestConformance_real(t *testing.T) {
	config, err := pgx.ParseConfig(realserver.Postgres(t, "max_connections=200").DSN())
	must(t, err)
	// Wait for the reply to a cancelled statement. Abandoned, it could take the lock later, for one TTL.
	config.BuildContextWatcherHandler = func(c *pgconn.PgConn) ctxwatch.Handler {
		return &pgconn.DeadlineContextWatcherHandler{Conn: c.Conn(), DeadlineDelay: time.Minute}
	}
	locktest.Run(t, locktest.Suite{Capabilities: capabilities, In: contract.InParallel, Start: func(t *testing.T) locktest.Backend {
		own, name := config.Copy(), "s"+strings.ToLower(rand.Text())
		own.RuntimeParams["search_path"] = name // each check has a table of its own
		database := stdlib.GetConnector(*own)
		exec(t, connect(t, database), "CREATE SCHEMA "+name+";"+strings.Join(schema(t), ""))
		return backend(t, database)
	}})
}

func backend(t *testing.T, database driver.Connector) locktest.Backend {
	admin := connect(t, database)
	return locktest.Backend{
		Client: func(t *testing.T) (lock.Locker, func()) {
			db := connect(t, database)
			return intable.Locker{DB: db, TTL: ttl, Poll: ttl / 100}, func() {
				_ = db.Close()
				for db.Stats().InUse > 0 { // Close lets a running statement finish
					runtime.Gosched()
				}
			}
		},
		Left: func(t *testing.T) []string {
			var names string
			must(t, admin.QueryRow("SELECT coalesce(string_agg(name, ' '), '') FROM locks WHERE owner <> ''").Scan(&names))
			return strings.Fields(names)
		},
	}
}

func TestLocker_defaults(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := intable.Locker{DB: connect(t, inMemory(t))}
		lease, err := l.Acquire(t.Context(), key)
		must(t, err)
		var owner string
		must(t, l.DB.QueryRow("SELECT owner FROM locks").Scan(&owner))
		if owner != lease.Owner() || len(owner) != 26 {
			t.Errorf("the row contains %q, want the lease's random owner %q", owner, lease.Owner())
		}

		time.Sleep(10 * time.Second)
		synctest.Wait()
		if left := time.Until(lease.Deadline()); left != 30*time.Second || expiry(t, l, key) != left {
			t.Errorf("after 10 s, the lease has %v left and the row %v, want both renewed to 30 s", left, expiry(t, l, key))
		}

		start := time.Now()
		time.AfterFunc(time.Millisecond, func() { _ = lease.Release(t.Context()) })
		next, err := l.Acquire(t.Context(), key)
		must(t, err)
		if waited := time.Since(start); waited != 100*time.Millisecond {
			t.Errorf("the waiter tried again after %v, want 100 ms", waited)
		}
		must(t, next.Release(t.Context()))
	})
}

func TestAcquire_options(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := intable.Locker{DB: connect(t, inMemory(t))}
		renewed, err := l.Acquire(t.Context(), "renewed", lock.WithTTL(3*time.Second))
		must(t, err)
		fixed, err := l.Acquire(t.Context(), "fixed", lock.WithFixedLease(2*time.Second))
		must(t, err)
		if a, b := expiry(t, l, "renewed"), expiry(t, l, "fixed"); a != 3*time.Second || b != 2*time.Second {
			t.Errorf("the rows expire after %v and %v, want 3 s and 2 s", a, b)
		}
		time.Sleep(time.Minute)
		must(t, renewed.Release(t.Context()))
		if !errors.Is(fixed.Err(), lock.ErrLost) {
			t.Errorf("Err of the fixed lease = %v, want ErrLost", fixed.Err())
		}
		if _, err := l.Acquire(t.Context(), key, lock.WithOwner("me")); !errors.Is(err, lock.ErrInvalid) {
			t.Errorf("Acquire WithOwner = %v, want ErrInvalid", err)
		}
	})
}

// The holder's own deadline is still far away in these tests.
func TestLease_takenOver(t *testing.T) {
	for name, notice := range map[string]func(*testing.T, lock.Lease){
		"renewal": func(t *testing.T, lease lock.Lease) {
			time.Sleep(11 * time.Second)
			if !errors.Is(lease.Err(), lock.ErrLost) {
				t.Errorf("Err = %v, want ErrLost", lease.Err())
			}
		},
		"release": func(t *testing.T, lease lock.Lease) {
			if err := lease.Release(t.Context()); !errors.Is(err, lock.ErrNotHeld) {
				t.Errorf("Release = %v, want ErrNotHeld", err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				l := intable.Locker{DB: connect(t, inMemory(t))}
				old, err := l.Acquire(t.Context(), key)
				must(t, err)
				exec(t, l.DB, "UPDATE locks SET expires_ms = 0")
				next, err := l.TryAcquire(t.Context(), key)
				must(t, err)
				notice(t, old)
				must(t, next.Release(t.Context()))
			})
		})
	}
}

// expiry returns the time that a row has left.
func expiry(t *testing.T, l intable.Locker, key string) time.Duration {
	var ms int64
	must(t, l.DB.QueryRow("SELECT expires_ms - now_ms() FROM locks WHERE name = $1", key).Scan(&ms))
	return time.Duration(ms) * time.Millisecond
}

// schema returns the statements in the package comment.
func schema(t *testing.T) (statements []string) {
	source, err := impl.Source("impl/textbook/intable/lock.go")
	must(t, err)
	comment, _, _ := strings.Cut(source, "\npackage ")
	for line := range strings.Lines(comment) {
		if statement, ok := strings.CutPrefix(line, "//\t"); ok {
			statements = append(statements, statement)
		}
	}
	return statements
}

// inMemory returns an SQLite database with the table. Its built-in now_ms() reads the test's time.
func inMemory(t *testing.T) driver.Connector {
	database, err := sqlite.NewConnector(sqlite.Config{Clock: clock.Real()})
	must(t, err)
	exec(t, connect(t, database), schema(t)[0]) // this pool's idle connection keeps the database alive
	return database
}

func connect(t *testing.T, database driver.Connector) *sql.DB {
	db := sql.OpenDB(database)
	t.Cleanup(func() { _ = db.Close() })
	return db
}

func exec(t *testing.T, db *sql.DB, statement string) {
	t.Helper()
	_, err := db.Exec(statement)
	must(t, err)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
