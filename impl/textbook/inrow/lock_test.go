package inrow_test

import (
	"database/sql"
	"errors"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/impl"
	"github.com/lockstep-sim/lockstep/impl/internal/pinned/pinnedtest"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/locktest"
	"github.com/lockstep-sim/lockstep/impl/textbook/inrow"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

const key = "order:1"

func TestConformance(t *testing.T) {
	server := postgres(t)
	// sessions returns the latest statements of the other connections that meet a condition.
	sessions := func(t *testing.T, condition string) []string {
		var statements string
		server.Scan(t, "SELECT coalesce(string_agg(query, ';'), '') FROM pg_stat_activity "+
			"WHERE backend_type = 'client backend' AND pid <> pg_backend_pid() AND "+condition, nil, &statements)
		return strings.FieldsFunc(statements, func(r rune) bool { return r == ';' })
	}
	locktest.Run(t, locktest.Suite{
		// Nothing expires, so the TTL only sets the suite's patience. Fair is about the waiters
		// in the queue: a newcomer can still take the row at the moment of a release.
		Capabilities: locktest.Capabilities{TTL: 2 * time.Second, Unbounded: true, Fair: true, ReportsHeld: true, FinishesRelease: true},
		Start: func(t *testing.T) locktest.Backend {
			if strings.HasSuffix(t.Name(), "/a_crashed_holder_is_succeeded") {
				t.Skip("the holder does not notice its loss; TestRelease_lostConnection checks the rest")
			}
			server.Exec(t, "TRUNCATE lockstep_rows")
			return locktest.Backend{
				Client: func(t *testing.T) (lock.Locker, func()) {
					db, crash := connect(t, server)
					return inrow.Locker{DB: db}, crash
				},
				Left:    func(t *testing.T) []string { return sessions(t, "xact_start IS NOT NULL") },
				Waiting: func(t *testing.T, _ string) int { return len(sessions(t, "wait_event_type = 'Lock'")) },
			}
		},
	})
}

func TestRelease_lostConnection(t *testing.T) {
	server := postgres(t)
	for name, lose := range map[string]func(t *testing.T, crash func()){
		"closed by the client": func(_ *testing.T, crash func()) { crash() },
		"ended by the server": func(t *testing.T, _ func()) {
			server.Exec(t, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE state = 'idle in transaction'")
		},
	} {
		t.Run(name, func(t *testing.T) {
			db, crash := connect(t, server)
			old, err := inrow.Locker{DB: db}.Acquire(t.Context(), key)
			sqltest.Must(t, err)
			lose(t, crash)

			next, err := inrow.Locker{DB: server.DB}.Acquire(t.Context(), key)
			sqltest.Must(t, err)
			if old.Err() != nil {
				t.Errorf("Err = %v, but the package comment says that only Release finds out", old.Err())
			}
			if err := old.Release(t.Context()); !errors.Is(err, lock.ErrNotHeld) {
				t.Errorf("Release of the old holder = %v, want ErrNotHeld", err)
			}
			sqltest.Must(t, next.Release(t.Context()))
		})
	}
}

func TestRelease_frozenServer(t *testing.T) {
	server := postgres(t)
	db, _ := connect(t, server)
	lease, err := inrow.Locker{DB: db}.Acquire(t.Context(), key)
	sqltest.Must(t, err)
	thaw := server.Server.(*realserver.PostgresServer).Freeze(t)
	late := time.AfterFunc(30*time.Second, thaw)
	if err := lease.Release(t.Context()); !late.Stop() || !errors.Is(err, lock.ErrNotHeld) {
		t.Errorf("Release = %v, want ErrNotHeld while the server is frozen", err)
	}
	thaw()
	next, err := inrow.Locker{DB: server.DB}.Acquire(t.Context(), key)
	sqltest.Must(t, err)
	sqltest.Must(t, next.Release(t.Context()))
}

func TestLocker_demotedServer(t *testing.T) {
	server := postgres(t)
	db, _ := connect(t, server)
	db.SetMaxOpenConns(2) // the holder's, and one whose setting we can wait for
	l := inrow.Locker{DB: db}
	lease, err := l.Acquire(t.Context(), key)
	sqltest.Must(t, err)
	server.Exec(t, "ALTER SYSTEM SET default_transaction_read_only = on")
	server.Exec(t, "SELECT pg_reload_conf()")
	for readOnly := ""; readOnly != "on"; {
		sqltest.Must(t, db.QueryRowContext(t.Context(), "SHOW default_transaction_read_only").Scan(&readOnly))
	}
	if _, err := l.TryAcquire(t.Context(), "other"); err == nil || !strings.Contains(err.Error(), "read-only") {
		t.Errorf("TryAcquire = %v, want the server's refusal", err)
	}
	if err := errors.Join(lease.Err(), lease.Release(t.Context())); err != nil {
		t.Errorf("the holder gets %v, but the package comment says that it does not notice", err)
	}
}

func TestLocker_defaults(t *testing.T) {
	lease, err := inrow.Locker{DB: postgres(t).DB}.Acquire(t.Context(), key)
	sqltest.Must(t, err)
	if len(lease.Owner()) != 26 || !lease.Deadline().IsZero() {
		t.Errorf("the lease has owner %q and deadline %v, want a random owner and no deadline", lease.Owner(), lease.Deadline())
	}
	sqltest.Must(t, lease.Release(t.Context()))
}

// A request with an option is refused before anything is sent, so the Locker needs no database.
func TestAcquire_options(t *testing.T) {
	for name, option := range map[string]lock.Option{
		"WithTTL": lock.WithTTL(time.Minute), "WithFixedLease": lock.WithFixedLease(time.Minute), "WithOwner": lock.WithOwner("me"),
	} {
		if _, err := (inrow.Locker{}).Acquire(t.Context(), key, option); !errors.Is(err, lock.ErrInvalid) {
			t.Errorf("Acquire %s = %v, want ErrInvalid", name, err)
		}
	}
}

// postgres starts a server with the table in the package comment.
func postgres(t *testing.T) sqltest.Backend {
	server := sqltest.Postgres(t)
	source, err := impl.Source("impl/textbook/inrow/lock.go")
	sqltest.Must(t, err)
	comment, _, _ := strings.Cut(source, "\npackage ")
	for line := range strings.Lines(comment) {
		if statement, ok := strings.CutPrefix(line, "//\t"); ok {
			server.Exec(t, statement)
		}
	}
	return server
}

func connect(t *testing.T, server sqltest.Backend) (db *sql.DB, crash func()) {
	wires := new(pinnedtest.Wires)
	db = wires.Open(t, server)
	t.Cleanup(func() { _ = db.Close() })
	return db, wires.Cut
}
