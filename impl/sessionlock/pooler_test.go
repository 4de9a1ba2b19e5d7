package sessionlock_test

import (
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/pinned/pinnedtest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sessionlock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

const unprepared = "&default_query_exec_mode=exec"

func (s server) pgbouncer(t *testing.T, settings ...string) *realserver.PgBouncerServer {
	return realserver.PgBouncer(t, s.Server.(*realserver.PostgresServer), settings...)
}

func wantPoolerWarning(t *testing.T, warning <-chan lock.Event) {
	t.Helper()
	if len(warning) == 0 {
		t.Fatal("no warning")
	}
	want(t, (<-warning).Err, sessionlock.ErrPooler)
}

func (s server) pooler(t *testing.T) {
	for _, order := range []string{"server_round_robin = 0", "server_round_robin = 1"} {
		db := s.dial(t, s.pgbouncer(t, order).DSN()+unprepared)
		for range 2 { // in the second round the pooler has several sessions
			m := s.mutex(t, db, sessionlock.Config{CheckEvery: 10 * time.Millisecond})
			onWarning, warning := pinnedtest.Await(lock.EventWarning)
			onRenewed, renewed := pinnedtest.Await(lock.EventRenewed)
			lease := take(t, m, onWarning, onRenewed)
			wantPoolerWarning(t, warning)
			_, err := m.TryAcquire(t.Context(), key)
			want(t, err, lock.ErrHeld)
			result := s.subject().Queue(t.Context(), t, m)
			<-renewed
			want(t, lease.Release(t.Context()))
			want(t, <-result)
		}
	}
}

func (s server) poolerInSessionMode(t *testing.T) {
	db := s.dial(t, s.pgbouncer(t, "pool_mode = session").DSN())
	onWarning, warning := pinnedtest.Await(lock.EventWarning)
	take(t, s.mutex(t, db, sessionlock.Config{}), onWarning)
	if len(warning) > 0 {
		t.Errorf("warning: %v", (<-warning).Err)
	}
}

// Pools of one connection cannot look for the pooler, so both clients meet in its
// only session.
func (s server) poolerFoundLate(t *testing.T) {
	dsn := s.pgbouncer(t, "default_pool_size = 1").DSN() + unprepared
	client := func() lock.Locker {
		db := s.dial(t, dsn)
		db.SetMaxOpenConns(1)
		return s.mutex(t, db, sessionlock.Config{})
	}
	lease := take(t, client())
	onWarning, warning := pinnedtest.Await(lock.EventWarning)
	_, err := client().TryAcquire(t.Context(), key, onWarning)
	want(t, err, lock.ErrHeld)
	wantPoolerWarning(t, warning)
	want(t, lease.Release(t.Context()))
}

func (s server) poolerWithPreparedStatements(t *testing.T) {
	err := s.mutex(t, s.dial(t, s.pgbouncer(t, "default_pool_size = 1").DSN()), sessionlock.Config{}).Ping(t.Context())
	if err == nil {
		t.Skip("this PgBouncer supports prepared statements")
	}
	want(t, err, lock.ErrInvalid)
}
