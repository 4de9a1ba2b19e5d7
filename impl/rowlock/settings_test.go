package rowlock_test

import (
	"context"
	"runtime"
	"testing"

	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

var settingsTests = suite{
	"InTx_ignoredRollback":    ignoredRollback,
	"InLease_ignoredRollback": ignoredRollbackInLease,
	"InTx_ignoredTimeout":     ignoredTimeout,
	"InLease_repeatableRead":  repeatableRead,
	"CreateSchema_engine":     otherEngine,
}

func (w *world) only(t *testing.T, k dialect.Kind) {
	if w.Kind() != k {
		t.Skipf("only on %s", k)
	}
}

// with returns the same world through a new pool whose connections have a setting.
func (w *world) with(t *testing.T, setting string) *world {
	t.Helper()
	db, _, err := sqltest.Dial(w.Name, w.Server.DSN()+"&"+setting)
	wantErr(t, "Dial", err, nil)
	t.Cleanup(func() { _ = db.Close() })
	b := w.Backend
	b.DB = db
	other := newWorld(t, b)
	other.id = w.id
	return other
}

// careless returns work that ignores an error which undoes its transaction, and
// then runs the given number of updates.
func (w *world) careless(table string, updates int) func(context.Context, *rowlock.Tx) error {
	fatal := map[dialect.Kind]string{
		dialect.KindSQLite:   "INSERT OR ROLLBACK INTO " + table + " VALUES (1, 0)",
		dialect.KindPostgres: "SELECT 1/0",
		dialect.KindMySQL:    "IF TRUE THEN EXECUTE IMMEDIATE 'ROLLBACK'; SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1205; END IF",
	}[w.Kind()]
	return func(ctx context.Context, tx *rowlock.Tx) error {
		_, _ = tx.Exec(ctx, fatal)
		for range updates {
			_, _ = tx.Exec(ctx, "UPDATE "+table+" SET value = 1")
		}
		return nil
	}
}

func ignoredRollback(t *testing.T, w *world) {
	table := w.numbers(t, 1)
	for updates := range 3 {
		wantErr(t, "InTx", w.rows.InTx(t.Context(), rowlock.Wait{}, w.careless(table, updates)), rowlock.ErrAborted)
		w.wantNumber(t, table, 1, 0)
	}
}

func ignoredRollbackInLease(t *testing.T, w *world) {
	m, table := w.mutex(t, rowlock.MutexConfig{}), w.numbers(t, 1)
	lease := acquire(t, m)
	wantErr(t, "InLease", rowlock.InLease(t.Context(), lease, w.careless(table, 1)), lock.ErrNotHeld)
	wantErr(t, "Release", lease.Release(t.Context()), lock.ErrNotHeld)
	w.wantNumber(t, table, 1, 0)
}

func ignoredTimeout(t *testing.T, w *world) {
	w.only(t, dialect.KindMySQL)
	table := w.numbers(t, 2)
	var rollsBack bool
	w.Scan(t, "SELECT @@innodb_rollback_on_timeout", nil, &rollsBack)
	want, value := error(nil), 1
	if rollsBack {
		want, value = rowlock.ErrAborted, 0
	}
	w.lockNumber(t, table, 1, func() {
		err := w.rows.InTx(t.Context(), rowlock.NoWait(), func(ctx context.Context, tx *rowlock.Tx) error {
			err := tx.One(ctx, "SELECT id FROM "+table+" WHERE id = 1 {lock}", nil, new(int))
			wantErr(t, "SELECT", err, rowlock.ErrBusy)
			_, err = tx.Exec(ctx, "UPDATE "+table+" SET value = 1 WHERE id = 2")
			return err
		})
		wantErr(t, "InTx", err, want)
	})
	w.wantNumber(t, table, 2, value)
}

// waiters counts the sessions that wait for a row.
func (w *world) waiters(t *testing.T) (n int) {
	t.Helper()
	w.Scan(t, map[dialect.Kind]string{
		dialect.KindPostgres: "SELECT count(*) FROM pg_locks WHERE NOT granted",
		dialect.KindMySQL: "SELECT variable_value FROM information_schema.global_status " +
			"WHERE variable_name = 'innodb_row_lock_current_waits'",
	}[w.Kind()], nil, &n)
	return n
}

// behind starts work under the lock and returns once it waits in the database.
func (w *world) behind(t *testing.T, ctx context.Context, l lock.Locker, work func(context.Context) error) <-chan error {
	result := make(chan error, 1)
	go func() { result <- lock.Do(ctx, l, key, work) }()
	for len(result) == 0 && w.waiters(t) == 0 {
		runtime.Gosched()
	}
	return result
}

func repeatableRead(t *testing.T, w *world) {
	m, table := w.mutex(t, rowlock.MutexConfig{}), w.numbers(t, 1)
	strict := w.with(t, map[dialect.Kind]string{
		dialect.KindPostgres: "default_transaction_isolation=repeatable%20read",
		dialect.KindMySQL:    "innodb_snapshot_isolation=ON",
	}[w.Kind()]).mutex(t, rowlock.MutexConfig{})
	first := acquire(t, m)
	wantErr(t, "InLease", writeInLease(t.Context(), first, table, 7, nothing), nil)
	var seen int
	result := w.behind(t, t.Context(), strict, func(ctx context.Context) error {
		lease, _ := lock.LeaseFrom(ctx)
		return rowlock.InLease(ctx, lease, func(ctx context.Context, tx *rowlock.Tx) error {
			return tx.One(ctx, "SELECT value FROM "+table, nil, &seen)
		})
	})
	release(t, first)
	if err := <-result; err != nil || seen != 7 {
		t.Errorf("the next holder read %d, %v; want 7", seen, err)
	}
}

func otherEngine(t *testing.T, w *world) {
	w.only(t, dialect.KindMySQL)
	w = w.with(t, "default_storage_engine=MyISAM")
	stock, _ := rowlock.NewStock(w.rows, w.table("stock"))
	queue, _ := rowlock.NewQueue(w.rows, w.table("queue"))
	record, _ := rowlock.NewRecord(w.DB, rowlock.RecordConfig{Dialect: w.Dialect, Table: w.table("record")})
	for table, create := range map[string]func(context.Context) error{
		w.table("rows"):              w.mutex(t, rowlock.MutexConfig{}).CreateSchema,
		w.table("stock"):             stock.CreateSchema,
		w.table("queue"):             queue.CreateSchema,
		w.table("record"):            record.CreateSchema,
		w.table("record") + "_holds": record.CreateSchema,
	} {
		wantErr(t, "creating "+table, create(t.Context()), nil)
		w.Exec(t, "ALTER TABLE "+table+" ENGINE = MyISAM")
		wantErr(t, table+" on MyISAM", create(t.Context()), lock.ErrInvalid)
		w.Exec(t, "DROP TABLE "+table)
	}
}
