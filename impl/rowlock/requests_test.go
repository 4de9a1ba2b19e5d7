package rowlock_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// TestRequests pins what ordinary calls cost. For the lock and release of a Mutex, see leaseRequests.
func TestRequests(t *testing.T) {
	t.Parallel()
	sqltest.Each(t, func(t *testing.T, b sqltest.Backend) {
		for name, test := range (suite{"Mutex": mutexCheckRequests, "Record": recordRequests, "InTx": inTxRequests}) {
			t.Run(name, func(t *testing.T) { test(t, newWorld(t, b)) })
		}
	})
}

// counts has a number of requests for each database.
type counts struct{ postgres, mysql, sqlite int }

// wantRequests checks the number of requests since its last call.
func (w *world) wantRequests(t *testing.T, what string, c counts) {
	t.Helper()
	want := map[dialect.Kind]int{
		dialect.KindPostgres: c.postgres, dialect.KindMySQL: c.mysql, dialect.KindSQLite: c.sqlite,
	}[w.Kind()]
	if sent := w.Tap.Requests(); len(sent) != want {
		t.Errorf("%s: %d requests, want %d: %q", what, len(sent), want, sent)
	}
}

// ordinaryStatements sends five.
func ordinaryStatements(table string) func(context.Context, *rowlock.Tx) error {
	return func(ctx context.Context, tx *rowlock.Tx) error {
		for _, text := range []string{
			"insert into " + table + " values (2, 0);", "/* a */ UPDATE " + table + " SET value = 1",
			"SELECT 1", "WITH a AS (SELECT 1) SELECT * FROM a", "DELETE FROM " + table,
		} {
			if _, err := tx.Exec(ctx, text); err != nil {
				return err
			}
		}
		return nil
	}
}

func mutexCheckRequests(t *testing.T, w *world) {
	lease := acquire(t, w.mutex(t, rowlock.MutexConfig{CheckEvery: 10 * time.Millisecond}))
	w.Tap.Requests()
	for range 3 {
		sent := make(chan struct{})
		w.Tap.On("", signal(sent))
		<-sent
	}
	if sent := slices.Compact(w.Tap.Requests()); len(sent) != 1 {
		t.Errorf("the checks sent %q, want one statement each", sent)
	}
	release(t, lease)
}

func recordRequests(t *testing.T, w *world) {
	r := w.record(t, patientRecord)
	release(t, acquire(t, r)) // checks the server, and creates the row
	w.Tap.Requests()
	lease := acquire(t, r)
	w.wantRequests(t, "a lock", counts{postgres: 7, mysql: 9, sqlite: 9})
	sqltest.Must(t, lease.(lock.Renewer).Renew(t.Context()))
	w.wantRequests(t, "a renewal", counts{postgres: 1, mysql: 1, sqlite: 1})
	release(t, lease)
	w.wantRequests(t, "a release", counts{postgres: 6, mysql: 8, sqlite: 8})
}

func inTxRequests(t *testing.T, w *world) {
	table := w.numbers(t, 1)
	w.Tap.Requests()
	sqltest.Must(t, w.rows.InTx(t.Context(), rowlock.Wait{}, ordinaryStatements(table)))
	w.wantRequests(t, "five statements", counts{postgres: 8, mysql: 9, sqlite: 10})
}
