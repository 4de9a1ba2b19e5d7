package sqlengine_test

import (
	"context"
	"errors"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

func refusalKeepsTheConnection(w *world) {
	setting := "&wait_timeout=600"
	if w.postgres() {
		setting = "&idle_in_transaction_session_timeout=600000"
	}
	db := w.pool(setting)
	db.SetMaxOpenConns(1)
	_, err := db.Exec("CREATE TEMPORARY TABLE basket (id INTEGER)")
	must(w, err)
	w.want("Ping", w.locker(row, db).Ping(w.Context()), lock.ErrUnsafeServer)
	_, err = db.Exec("DROP TABLE basket")
	must(w, err)
}

// Without autocommit, a query can begin a transaction, whose snapshot the connection's next user would get.
func leavesNoTransaction(w *world) {
	db := w.pool("&autocommit=0")
	db.SetMaxOpenConns(1)
	const outsideTransaction = "SET TRANSACTION ISOLATION LEVEL REPEATABLE READ" // the server refuses it inside one
	exec := func(statement string) {
		w.Helper()
		_, err := db.Exec(statement)
		must(w, err)
	}
	exec("CREATE TEMPORARY TABLE basket (id INTEGER)")
	for _, kind := range kinds {
		exec("COMMIT")
		_ = w.locker(kind, db).Ping(w.Context()) // it refuses two kinds
		exec("DELETE FROM " + w.table(row))      // the connection can still write
		exec("COMMIT")
		_ = w.locker(kind, db).Ping(w.Context())
		exec(outsideTransaction)

		exec("INSERT INTO basket VALUES (1)")
		_ = w.locker(kind, db).Ping(w.Context())
		must(w, db.QueryRow("SELECT id FROM basket").Scan(new(int)))
		exec("DELETE FROM basket")
	}
}

// settingsQuery is a part of the check's query for the server's settings.
var settingsQuery = map[dialect.Kind]string{
	dialect.KindPostgres: "setting FROM pg_settings", dialect.KindMySQL: "SHOW VARIABLES", dialect.KindSQLite: "pragma_synchronous",
}

// failChecks makes the next 20 queries for settings fail with err.
func failChecks(t testing.TB, b sqltest.Backend, err error) {
	for range 20 {
		b.Tap.On(settingsQuery[b.Kind()], func(context.Context, func() error) error { return err })
	}
	t.Cleanup(b.Tap.Clear)
}

func unansweredCheck(w *world) { w.wantNoLease(context.DeadlineExceeded) }

func busyCatalogue(w *world) {
	if w.postgres() {
		w.wantNoLease(&pgconn.PgError{Code: "55P03"}) // lock_not_available
		return
	}
	w.wantNoLease(&mysql.MySQLError{Number: 1205}) // ER_LOCK_WAIT_TIMEOUT
}

// wantNoLease checks that no kind of lock is granted while its check fails with cause, and that a waiter
// gets the lock once the server answers.
func (w *world) wantNoLease(cause error) {
	for _, kind := range kinds {
		l := w.locker(kind, w.b.DB)
		failChecks(w, w.b, cause)
		if _, err := l.TryAcquire(w.Context(), w.key); !errors.Is(err, cause) || errors.Is(err, lock.ErrHeld) {
			w.Fatalf("%s: TryAcquire = %v, want %v", kind, err, cause)
		} else if !strings.Contains(err.Error(), "check the server's settings") {
			w.Errorf("%s: %q does not name the check", kind, err)
		}
		w.b.Tap.Clear()
		w.acquire(l).granted()
	}
}

// If the check began again with each call, short calls to a distant server would never get a lock.
func outlivesItsCall(w *world) {
	query := settingsQuery[w.b.Kind()]
	for _, kind := range kinds {
		l := w.locker(kind, w.b.DB)
		first, giveUp := context.WithCancel(w.Context())
		w.b.Tap.On(query, func(_ context.Context, send func() error) error {
			giveUp()
			return send()
		})
		_, err := l.TryAcquire(first, w.key)
		giveUp()
		w.want("TryAcquire", err, context.Canceled)
		w.b.Tap.On(query, func(_ context.Context, send func() error) error {
			w.Errorf("%s: the check began again", kind)
			return send()
		})
		w.acquire(l).granted()
		w.b.Tap.Clear()
	}
}

// The session lock's search for a pooler takes several round trips, and must not begin again either.
func poolerSearchOutlivesItsCall(w *world) {
	l := w.locker(session, w.b.DB)
	first, giveUp := context.WithCancel(w.Context())
	defer giveUp()
	w.b.Tap.Requests()
	w.b.Tap.On("SELECT pg_backend_pid()", func(_ context.Context, send func() error) error {
		giveUp()
		return send()
	})
	_, err := l.TryAcquire(first, w.key)
	w.want("TryAcquire", err, context.Canceled)
	w.acquire(l).granted()
	asked := slices.DeleteFunc(w.b.Tap.Requests(), func(r string) bool { return r != "SELECT pg_backend_pid()" })
	if len(asked) != 4 {
		w.Errorf("%d questions for the backend, want the four of one search", len(asked))
	}
}

func keepsValues(w *world) {
	type tenant struct{}
	for _, kind := range kinds {
		var got any
		w.b.Tap.On(settingsQuery[w.b.Kind()], func(ctx context.Context, send func() error) error {
			got = ctx.Value(tenant{})
			return send()
		})
		must(w, w.locker(kind, w.b.DB).Ping(context.WithValue(w.Context(), tenant{}, kind)))
		if got != kind {
			w.Errorf("%s: the check's context has the value %v", kind, got)
		}
	}
}

func ownTimeout(w *world) {
	w.timeout = time.Second
	for _, kind := range kinds {
		var deadline time.Time
		w.b.Tap.On("setting FROM pg_settings", func(ctx context.Context, send func() error) error {
			deadline, _ = ctx.Deadline()
			return send()
		})
		began := time.Now()
		_, _ = w.locker(kind, w.b.DB).TryAcquire(w.Context(), kind) // a busy machine may miss the short timeout
		if limit := deadline.Sub(began); limit < 3*time.Second {
			w.Errorf("%s: the check may take %v", kind, limit)
		}
	}
}

// With one limit for all of its requests, the check of a distant server would never end.
func limitsEachRequest(w *world) {
	l := w.locker(table, w.b.DB)
	var deadlines []time.Time
	for range 3 {
		w.b.Tap.On("", func(ctx context.Context, send func() error) error {
			deadline, _ := ctx.Deadline()
			deadlines = append(deadlines, deadline)
			return send()
		})
	}
	w.acquire(l).granted()
	if !deadlines[0].Before(deadlines[1]) || !deadlines[1].Before(deadlines[2]) {
		w.Errorf("the requests share a limit: %v", deadlines)
	}
}

// sqliteError has a result code, as the errors of modernc.org/sqlite have.
type sqliteError int

func (e sqliteError) Error() string { return "SQLite has refused the statement" }
func (e sqliteError) Code() int     { return int(e) }

func TestCheck_sqliteRefusesTheQuery(t *testing.T) {
	const busy, notAuthorized = sqliteError(5), sqliteError(23)
	b := sqltest.SQLite(t, nil)
	mutex := func() *sqllock.Mutex {
		m, err := sqllock.New(b.DB, sqllock.Config{Dialect: b.Dialect, PollMin: time.Millisecond, PollMax: time.Millisecond})
		must(t, err)
		t.Cleanup(func() { _ = m.Close() })
		return m
	}
	must(t, mutex().CreateSchema(t.Context()))

	failChecks(t, b, busy)
	m := mutex()
	if _, err := m.TryAcquire(t.Context(), "unchecked"); !errors.Is(err, busy) {
		t.Errorf("TryAcquire = %v, want the check's error", err)
	}
	_, err := m.Acquire(t.Context(), "after a wait")
	must(t, err)

	failChecks(t, b, notAuthorized)
	_, err = mutex().TryAcquire(t.Context(), "with an unreadable setting")
	must(t, err)
}
