package sessionlock_test

import (
	"cmp"
	"context"
	"database/sql"
	"strings"
	"testing"
	"time"

	"go.uber.org/goleak"

	"github.com/lockstep-sim/lockstep/impl/internal/contract"
	"github.com/lockstep-sim/lockstep/impl/internal/pinned/pinnedtest"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/locktest"
	"github.com/lockstep-sim/lockstep/impl/sessionlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
	"github.com/lockstep-sim/lockstep/internal/dev/testflag"
)

func TestMain(m *testing.M) {
	testflag.MostlyWaiting()
	goleak.VerifyTestMain(m)
}

const key = pinnedtest.Key

var want, take = pinnedtest.Want, pinnedtest.Take

type server struct{ sqltest.Backend }

func TestMutex_postgres(t *testing.T) {
	t.Parallel()
	s := server{sqltest.Postgres(t)}
	s.run(t)
	t.Run("Inspect", s.inspect)
	t.Run("settingsRestored", s.settingsRestored)
	t.Run("pooler", s.pooler)
	t.Run("poolerInSessionMode", s.poolerInSessionMode)
	t.Run("poolerFoundLate", s.poolerFoundLate)
	t.Run("poolerWithPreparedStatements", s.poolerWithPreparedStatements)
	t.Run("Open_pooler", s.openPooler)
}

func TestMutex_mariadb(t *testing.T) {
	t.Parallel()
	s := server{sqltest.MariaDB(t)}
	s.run(t)
	t.Run("readOnly", s.readOnly)
}

func TestMutex_mysql(t *testing.T) {
	t.Parallel()
	s := server{sqltest.MySQL(t)}
	s.run(t)
	t.Run("readOnly", s.readOnly)
}

func (s server) run(t *testing.T) {
	t.Run("conformance", s.conformance)
	s.subject().Run(t)
	t.Run("requests", s.requests)
	t.Run("antipattern.Pooled", s.pooled)
	t.Run("directCallers", s.directCallers)
	t.Run("Open_restrictedUser", s.restrictedUser)
}

// either returns the value for the server's database.
func either[T any](s server, postgres, mysql T) T {
	if s.Kind() == dialect.KindPostgres {
		return postgres
	}
	return mysql
}

func (s server) mutex(t *testing.T, db *sql.DB, cfg sessionlock.Config) *sessionlock.Mutex {
	t.Helper()
	cfg.Dialect, cfg.RequestTimeout = s.Dialect, cmp.Or(cfg.RequestTimeout, time.Minute)
	m, err := sessionlock.New(db, cfg)
	want(t, err)
	t.Cleanup(func() { _ = m.Close() })
	return m
}

func (s server) dial(t *testing.T, dsn string) *sql.DB {
	db, _, err := sqltest.Dial(s.Name, dsn)
	want(t, err)
	t.Cleanup(func() { _ = db.Close() })
	return db
}

func (s server) subject() pinnedtest.Subject {
	return pinnedtest.Subject{
		Backend: s.Backend,
		New: func(t *testing.T, slice, timeout time.Duration) pinnedtest.Locker {
			return s.mutex(t, s.DB, sessionlock.Config{CheckEvery: 20 * time.Millisecond, Slice: slice, RequestTimeout: timeout})
		},
		Waiters: func(t *testing.T) (n int) {
			s.Scan(t, "SELECT count(*) FROM "+either(s, "pg_locks WHERE NOT granted",
				"information_schema.PROCESSLIST WHERE STATE = 'User lock'"), nil, &n)
			return n
		},
		Lock:   "'granted'",
		Check:  either(s, "SELECT COALESCE(current_setting", "SELECT IS_USED_LOCK"),
		Unlock: either(s, "pg_advisory_unlock", "RELEASE_LOCK"),
	}
}

func (s server) conformance(t *testing.T) {
	const ttl = realserver.TTL
	client := func(t *testing.T) (lock.Locker, func()) {
		var w pinnedtest.Wires
		db := w.Open(t, s.Backend)
		t.Cleanup(func() { _ = db.Close() })
		return s.mutex(t, db, sessionlock.Config{CheckEvery: ttl / 5, Slice: ttl / 5}), w.Cut
	}
	locktest.Run(t, locktest.Suite{
		Capabilities: contract.Full(locktest.Capabilities{TTL: ttl, Unbounded: true}),
		Start:        func(*testing.T) locktest.Backend { return locktest.Backend{Client: client} },
	})
}

func (s server) requests(t *testing.T) {
	m := s.mutex(t, s.DB, sessionlock.Config{CheckEvery: time.Hour})
	want(t, m.Ping(t.Context()))
	s.Tap.Requests()
	want(t, lock.Do(t.Context(), m, key, func(context.Context) error { return nil }))
	if sent := s.Tap.Requests(); len(sent) != 2 {
		t.Errorf("lock and unlock sent %q, want two requests", sent)
	}
}

func (s server) directCallers(t *testing.T) {
	for k, call := range either(s, map[string]string{
		"report": "pg_advisory_lock(('x' || left(encode(sha256('report'), 'hex'), 16))::bit(64)::bigint)",
		"-42":    "pg_advisory_lock(-42)",
		"7,-42":  "pg_advisory_lock(7, -42)",
		"-7,42":  "pg_advisory_lock(-7, 42)",
	}, map[string]string{
		"report": "GET_LOCK(SHA2('report', 256), 10)",
		"it's?":  "GET_LOCK('it''s?', 10)",
	}) {
		m := s.mutex(t, s.DB, sessionlock.Config{RawKeys: k != "report"})
		_, err := s.dial(t, s.Server.DSN()).Exec("SELECT " + call)
		want(t, err)
		_, err = m.TryAcquire(t.Context(), k)
		want(t, err, lock.ErrHeld)
		free(t, m, k)
		lease, err := m.TryAcquire(t.Context(), k)
		want(t, err)
		want(t, lease.Release(t.Context()))
	}
}

func free(t *testing.T, i lock.Inspector, key string) {
	t.Helper()
	state, err := i.Inspect(t.Context(), key)
	if err != nil || len(state.Holders) != 1 {
		t.Fatalf("Inspect(%q) = %+v, %v; want one holder", key, state, err)
	}
	want(t, i.Free(t.Context(), key, state.Holders[0]))
}

func (s server) inspect(t *testing.T) {
	m := s.mutex(t, s.DB, sessionlock.Config{Slice: time.Hour})
	lease := take(t, m)
	result := s.subject().Queue(t.Context(), t, m)
	state, err := m.Inspect(t.Context(), key)
	if err != nil || len(state.Holders) != 1 || state.Holders[0].Owner != lease.Owner() || len(state.Waiters) != 1 {
		t.Errorf("Inspect = %+v, %v; want the owner and one waiter", state, err)
	}
	want(t, lease.Release(t.Context()))
	want(t, <-result)
}

func (s server) settingsRestored(t *testing.T) {
	db := s.dial(t, s.Server.DSN()+"&application_name=shop")
	db.SetMaxOpenConns(1)
	lease := take(t, s.mutex(t, s.DB, sessionlock.Config{}))
	result := s.subject().Queue(t.Context(), t, s.mutex(t, db, sessionlock.Config{}))
	want(t, lease.Release(t.Context()))
	want(t, <-result)
	var got string
	want(t, db.QueryRow("SELECT current_setting('application_name') || ' ' || current_setting('lock_timeout')").Scan(&got))
	if got != "shop 0" {
		t.Errorf("application_name and lock_timeout are %q", got)
	}
}

func (s server) readOnly(t *testing.T) {
	m := s.mutex(t, s.DB, sessionlock.Config{CheckEvery: 10 * time.Millisecond})
	lease := take(t, m)
	s.Exec(t, "SET GLOBAL read_only = ON")
	defer s.Exec(t, "SET GLOBAL read_only = OFF")
	<-lease.Done()
	_, err := m.TryAcquire(t.Context(), key)
	want(t, err, sqlengine.ErrReadOnly)
	_, err = s.mutex(t, s.DB, sessionlock.Config{}).Acquire(t.Context(), key)
	want(t, err, sqlengine.ErrReadOnly)
}

func TestNew_invalid(t *testing.T) {
	db := sqltest.SQLite(t, nil).DB
	for _, cfg := range []sessionlock.Config{
		{}, {Dialect: dialect.SQLite()}, {Dialect: dialect.Postgres(), Slice: -1}, {Dialect: dialect.MySQL(), InTransaction: true},
	} {
		_, err := sessionlock.New(db, cfg)
		want(t, err, lock.ErrInvalid)
	}
}

func TestAcquire_invalidRawKey(t *testing.T) {
	db := sqltest.SQLite(t, nil).DB // never asked
	pg, my := dialect.Postgres(), dialect.MySQL()
	for k, d := range map[string]dialect.Dialect{
		"job": pg, "1,": pg, "1,2,3": pg, "1,2147483648": pg, "9223372036854775808": pg, "": my, strings.Repeat("x", 65): my,
	} {
		m, err := sessionlock.New(db, sessionlock.Config{Dialect: d, RawKeys: true})
		want(t, err)
		_, err = m.Acquire(t.Context(), k)
		want(t, err, lock.ErrInvalid)
	}
}
