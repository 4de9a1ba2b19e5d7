package sqlengine_test

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"sync/atomic"
	"time"

	"github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
)

var waitCases = []serverCase{
	{"Acquire_endsOnBusyLock", everywhere, endsOnBusyLock},
	{"Acquire_endsInOutage", everywhere, endsInOutage},
	{"Acquire_statementTimeout", everywhere, statementTimeout},
	{"Acquire_passingRefusals", everywhere, passingRefusals},
	{"Acquire_killedQuery", mysqlFamily, killedQuery},
	{"Acquire_userLimit", mysqlFamily, userLimit},
	{"Acquire_offlineMode", "mysql", offlineMode},
	{"Acquire_ownLateGrant", everywhere, ownLateGrant},
	{"Acquire_globalReadLock", mysqlFamily, globalReadLock},
	{"Acquire_fullPool", everywhere, fullPool},
	{"TryAcquire_lockedTable", everywhere, lockedTable},
	{"TryAcquire_blockedInsert", "postgres", blockedInsert},
	{"TryAcquire_serializable", "mariadb", serializable},
	{"TryAcquire_failureAfterCommit", everywhere, failureAfterCommit},
}

// inDatabase returns once a statement of a row or session lock waits in the database.
func (w *world) inDatabase() {
	w.Helper()
	if w.postgres() {
		w.until("SELECT COUNT(*) FROM pg_locks WHERE NOT granted")
	} else {
		w.until("SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE INFO LIKE '%/* lockstep % */' AND ID <> CONNECTION_ID()")
	}
}

func endsOnBusyLock(w *world) {
	w.slice = time.Hour
	for _, kind := range kinds {
		w.take(w.locker(kind, w.b.DB))
		var err error
		// A row lock learns of the holder while it gives up. A stalled clean-up has not.
		for try := 0; try == 0 || try < 5 && errors.Is(err, lock.ErrUnknownOutcome); try++ {
			waiter := w.locker(kind, w.b.DB)
			c := w.acquire(waiter).waiting("")
			if kind == row {
				w.inDatabase()
			}
			c.cancel()
			err = c.result()
			must(w, waiter.Close())
		}
		w.want(kind, err, context.Canceled, lock.ErrHeld)
		if n := strings.Count(err.Error(), lock.ErrHeld.Error()); n != 1 {
			w.Errorf("%s: %q names the holder %d times", kind, err, n)
		}
	}
}

func endsInOutage(w *world) {
	for _, kind := range kinds {
		w.take(w.locker(kind, w.b.DB))
		waiter := w.locker(kind, w.b.DB)
		c := w.acquire(waiter).waiting("")
		var outage func(context.Context, func() error) error
		outage = func(context.Context, func() error) error {
			w.b.Tap.On(locking(kind), outage)
			return sqltest.ErrCut
		}
		w.b.Tap.On(locking(kind), outage)
		c.waiting(sqltest.ErrCut.Error()).cancel()
		w.wantNotHeld(kind, c.result())
		must(w, waiter.Close())
		w.b.Tap.Clear()
	}
}

func statementTimeout(w *world) {
	w.slice = time.Hour
	limit := map[string]string{
		"postgres": "&statement_timeout=300", "mariadb": "&max_statement_time=0.3", "mysql": "&max_execution_time=300",
	}[w.b.Name]
	for _, kind := range []string{row, session} {
		lease := w.take(w.locker(kind, w.b.DB))
		c := w.acquire(w.locker(kind, w.pool(limit)))
		select {
		case <-c.done:
			w.Fatalf("%s: the wait ended with %v", kind, c.err)
		case <-w.within(time.Second).Done():
		}
		must(w, lease.Release(w.Context()))
		c.granted()
	}
}

// locking returns a part of the statement that takes a lock.
func locking(kind string) string {
	return map[string]string{table: "INSERT", record: "FOR UPDATE", row: "FOR UPDATE", session: "'granted'"}[kind]
}

func mysqlError(number uint16, state string) error {
	return &mysql.MySQLError{Number: number, SQLState: [5]byte([]byte(state))}
}

func passingRefusals(w *world) {
	refusals := []error{
		mysqlError(1317, "70100"), mysqlError(1226, "42000"), mysqlError(1114, "HY000"), mysqlError(1874, "HY000"),
		mysqlError(3032, "HY000"), mysqlError(3100, "HY000"), mysqlError(3101, "40000"), mysqlError(2013, "HY000"),
	}
	if w.postgres() {
		refusals = nil
		for _, state := range []string{"57014", "53100", "53200", "25P04", "40P01"} {
			refusals = append(refusals, &pgconn.PgError{Code: state})
		}
	}
	for _, kind := range kinds {
		l := w.locker(kind, w.b.DB)
		for _, refusal := range refusals {
			w.b.Tap.On(locking(kind), func(context.Context, func() error) error { return refusal })
			w.acquire(l).granted()
		}
	}
}

func killedQuery(w *world) {
	w.slice = time.Hour
	lease := w.take(w.locker(row, w.b.DB))
	c := w.acquire(w.locker(row, w.b.DB)).waiting("")
	w.inDatabase()
	var id int
	w.b.Scan(w, "SELECT ID FROM information_schema.PROCESSLIST WHERE INFO LIKE '%/* lockstep % */' AND ID <> CONNECTION_ID()", nil, &id)
	w.exec(fmt.Sprint("KILL QUERY ", id))
	c.waiting("1317")
	must(w, lease.Release(w.Context()))
	c.granted()
}

// outlasts checks that every kind of lock waits from one statement until another.
func (w *world) outlasts(warning, from, until string) {
	db := w.ordinaryUser()
	db.SetMaxIdleConns(0)
	var lockers []locker
	for _, kind := range kinds {
		lockers = append(lockers, w.locker(kind, db))
		must(w, lockers[len(lockers)-1].Ping(w.Context()))
	}
	w.execAndUndo(from, until)
	_ = db.Ping() // uses up a limit of one
	var calls []*call
	for _, l := range lockers {
		calls = append(calls, w.acquire(l).waiting(warning))
	}
	w.exec(until)
	for _, c := range calls {
		c.granted()
	}
}

func userLimit(w *world) {
	alter := "ALTER USER " + w.key + " WITH MAX_CONNECTIONS_PER_HOUR "
	w.outlasts("1226", alter+"1", alter+"0")
}

func offlineMode(w *world) {
	w.outlasts("3032", "SET GLOBAL offline_mode = ON", "SET GLOBAL offline_mode = OFF")
}

func fullPool(w *world) {
	db := w.pool("")
	db.SetMaxOpenConns(1)
	lease := w.take(w.locker(session, db))
	w.timeout = 300 * time.Millisecond
	for _, kind := range kinds {
		c := w.acquire(w.locker(kind, db)).waiting("the pool is full")
		c.cancel()
		w.wantNotHeld(kind, c.result())
	}
	must(w, lease.Release(w.Context()))
}

func lockedTable(w *world) {
	w.acquire(w.locker(row, w.b.DB)).granted()
	limit, statement := "&lock_wait_timeout=1", "LOCK TABLES "+w.table(row)+" WRITE"
	if w.postgres() {
		limit, statement = "&lock_timeout=50", "REINDEX TABLE "+w.table(row)
	}
	l := w.locker(row, w.pool(limit))
	must(w, l.Ping(w.Context()))
	w.slice = time.Hour
	waiter := w.locker(row, w.b.DB)
	must(w, waiter.Ping(w.Context()))
	end := w.transaction(statement)
	_, err := l.TryAcquire(w.Context(), w.key)
	w.wantNotHeld("TryAcquire", err)
	if state, _ := l.Inspect(w.Context(), w.key); len(state.Holders) > 0 {
		w.Errorf("Inspect finds the holder %+v", state.Holders[0])
	}
	c := w.acquire(waiter).waiting("")
	w.inDatabase()
	c.cancel()
	w.wantNotHeld("Acquire", c.result())
	c = w.acquire(l).waiting("")
	end()
	c.granted()
}

// CREATE INDEX lets rows be locked, but not inserted.
func blockedInsert(w *world) {
	w.transaction("CREATE INDEX ON " + w.table(row) + " (name)")
	_, err := w.locker(row, w.pool("&lock_timeout=50")).TryAcquire(w.Context(), w.key)
	w.wantNotHeld("TryAcquire", err)
}

func serializable(w *world) {
	db := w.pool("&tx_isolation=%27SERIALIZABLE%27")
	w.take(w.locker(row, db))
	_, err := w.locker(row, db).TryAcquire(w.Context(), w.key)
	w.want("TryAcquire", err, lock.ErrHeld)
}

func failureAfterCommit(w *world) {
	failures := []error{mysqlError(1180, "HY000"), mysqlError(2013, "HY000"), mysqlError(4082, "HY000"), mysqlError(1160, "08S01")}
	if w.postgres() {
		failures = []error{&pgconn.PgError{Code: "40003"}, &pgconn.PgError{Code: "58030"}, &pgconn.PgError{Code: "XX000"}}
	}
	for kind, commit := range map[string]string{table: "INSERT", record: "COMMIT"} {
		l := w.locker(kind, w.b.DB)
		for _, failure := range failures {
			w.b.Tap.On(commit, func(_ context.Context, send func() error) error {
				must(w, send())
				return failure
			})
			_, err := l.TryAcquire(w.Context(), w.key)
			w.want(kind, err, failure)
			if state, err := l.Inspect(w.Context(), w.key); err != nil || len(state.Holders) > 0 {
				w.Fatalf("%s after %v: Inspect = %+v, %v; want a free lock", kind, failure, state, err)
			}
		}
	}
}

// The server applies an unanswered grant only after its clean-up has found nothing.
func ownLateGrant(w *world) {
	var owners atomic.Int64
	m, err := sqllock.New(w.b.DB, sqllock.Config{
		Dialect: w.b.Dialect, Table: w.table(table), TTL: time.Hour, RequestTimeout: patience,
		NewOwner: func() string { return fmt.Sprint("attempt ", owners.Add(1)) },
	})
	must(w, err)
	defer m.Close()
	w.b.Tap.LoseRequest("INSERT")
	w.b.Tap.On("INSERT", func(_ context.Context, send func() error) error {
		w.b.Exec(w, "INSERT INTO "+w.table(table)+" VALUES (?, 'attempt 1', 1, {now} + 3600000)", w.key)
		return send()
	})
	w.take(m)
}

// A backup stalls a grant and its clean-ups, and the server then runs them in any order.
func globalReadLock(w *world) {
	var lockers []locker
	for range 8 {
		other := newWorld(w.T, w.b)
		other.timeout = time.Second
		lockers = append(lockers, other.locker(table, w.b.DB))
	}
	end := w.transaction("FLUSH TABLES WITH READ LOCK")
	var calls []*call
	for _, l := range lockers {
		calls = append(calls, w.acquire(l))
	}
	for _, c := range calls {
		c.waiting("deadline")
	}
	end()
	for _, c := range calls {
		must(w, c.result())
	}
}
