package sqlengine_test

import (
	"context"
	"fmt"
	"strings"
	"time"

	"github.com/go-sql-driver/mysql"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

var dataCases = []serverCase{
	{"Acquire_oddKeys", everywhere, oddKeys},
	{"Put_longNames", mysqlFamily, longNames},
	{"Acquire_autoIncrement", mysqlFamily, autoIncrement},
	{"Acquire_raisedFloor", mysqlFamily, raisedFloor},
	{"Acquire_triggerSetsColumn", mysqlFamily, triggerSetsColumn},
	{"Acquire_auditTriggers", mysqlFamily, auditTriggers},
	{"Acquire_autoIncrementAndAudit", mysqlFamily, func(w *world) { w.addID(); auditTriggers(w) }},
	{"CleanUp_busyRows", everywhere, cleanUpBusyRows},
	{"Lease_concurrentIndex", "postgres", concurrentIndex},
	{"Lease_concurrentIndexBehindPooler", "postgres", func(w *world) {
		pooler := realserver.PgBouncer(w, w.b.Server.(*realserver.PostgresServer))
		w.buildIndexUnder(w.locker(session, w.dial(pooler.DSN()+"&default_query_exec_mode=exec")))
	}},
}

func oddKeys(w *world) {
	long := strings.Repeat("x", sqllock.MaxKey-1)
	distinct := []string{"a", "A", "a ", "á", "😀", "😁", `\'?$1`, long + "1", long + "2"}
	sessions := []string{"&sql_mode=%27%27", "&sql_mode=%27NO_BACKSLASH_ESCAPES%27&charset=latin1"}
	if w.postgres() {
		sessions = []string{""}
	}
	for _, params := range sessions {
		db := w.pool(params)
		for _, kind := range kinds {
			l, other := w.locker(kind, db), w.locker(kind, w.b.DB)
			var leases []lock.Lease
			for _, key := range distinct {
				lease, err := l.TryAcquire(w.Context(), key)
				must(w, err)
				leases = append(leases, lease)
				_, err = other.TryAcquire(w.Context(), key)
				w.want(kind+" "+key, err, lock.ErrHeld)
			}
			for _, lease := range leases {
				must(w, lease.Release(w.Context()))
			}
			for _, key := range []string{"", "a\x00", "\xff", long + "12"} {
				_, err := l.TryAcquire(w.Context(), key)
				w.want(fmt.Sprintf("%s %q", kind, key), err, lock.ErrInvalid)
			}
		}
	}
}

func longNames(w *world) {
	db, long := w.pool("&sql_mode=%27%27"), strings.Repeat("x", sqllock.MaxKey+1)
	m, err := sqllock.New(db, sqllock.Config{Dialect: w.b.Dialect, Table: w.table(table), NewOwner: func() string { return long }})
	must(w, err)
	defer m.Close()
	_, err = m.TryAcquire(w.Context(), w.key)
	w.want("NewOwner", err, lock.ErrInvalid)

	rows, err := rowlock.New(db, rowlock.Config{Dialect: w.b.Dialect})
	must(w, err)
	stock, _ := rowlock.NewStock(rows, w.table("stock"))
	must(w, stock.CreateSchema(w.Context()))
	w.want("Stock.Put", stock.Put(w.Context(), long, 1), lock.ErrInvalid)
	queue, _ := rowlock.NewQueue(rows, w.table("queue"))
	must(w, queue.CreateSchema(w.Context()))
	w.want("Queue.Put", queue.Put(w.Context(), long), lock.ErrInvalid)
	_, err = queue.Take(w.Context(), long, 1, rowlock.SkipLocked())
	w.want("Queue.Take", err, lock.ErrInvalid)
}

// An open transaction has locked an old row and a live one. Both runs must pass them.
func cleanUpBusyRows(w *world) {
	const old = 1200 // several batches
	w.timeout = 10 * time.Second
	name, m := w.table(table), w.locker(table, w.b.DB).(*sqllock.Mutex)
	values := make([]string, old)
	for i := range values {
		values[i] = fmt.Sprintf("('old%d', '', %d, %d)", i, i+1, i)
	}
	w.exec("INSERT INTO " + name + " VALUES " + strings.Join(values, ", "))
	lease := w.take(m)
	end := w.transaction(
		"UPDATE "+name+" SET owner = 'busy' WHERE name = 'old7'",
		"UPDATE "+name+" SET expires_ms = expires_ms + 1 WHERE name = '"+w.key+"'")
	for _, want := range []int64{0, old - 1} {
		if n, err := m.CleanUp(w.Context(), time.Hour); n != want || err != nil {
			w.Fatalf("CleanUp = %d, %v; want %d", n, err, want)
		}
		w.exec("UPDATE " + name + "_floor SET raised_ms = 0")
	}
	end()
	must(w, lease.(lock.Renewer).Renew(w.Context()))
	next, err := m.TryAcquire(w.Context(), "old1")
	must(w, err)
	if token, _ := next.Token(); token <= old {
		w.Errorf("token %d after the clean-up, want more than %d", token, old)
	}
}

func concurrentIndex(w *world) {
	for _, w.checkEvery = range []time.Duration{time.Hour, time.Millisecond} {
		for _, kind := range []string{row, xact} {
			w.buildIndexUnder(w.locker(kind, w.b.DB))
		}
	}
}

func (w *world) buildIndexUnder(l lock.Locker) {
	w.Helper()
	must(w, lock.Do(w.within(patience), l, w.key, func(ctx context.Context) error {
		_, err := w.b.DB.ExecContext(ctx, "CREATE INDEX CONCURRENTLY ON "+w.table(table)+" (token)")
		return err
	}))
}

// wantToken takes a lock, checks its token and that it excludes, and releases it.
func (w *world) wantToken(l lock.Locker, key string, want lock.Token) {
	w.Helper()
	lease, err := l.Acquire(w.within(patience), key)
	must(w, err)
	if token, _ := lease.Token(); token != want {
		w.Errorf("%s has token %d, want %d", key, token, want)
	}
	_, err = l.TryAcquire(w.Context(), key)
	w.want("a second TryAcquire", err, lock.ErrHeld)
	must(w, lease.Release(w.Context()))
}

// addID gives the tables an AUTO_INCREMENT column, whose first value equals the first token.
func (w *world) addID() {
	w.alterAll("DROP PRIMARY KEY, ADD id BIGINT AUTO_INCREMENT PRIMARY KEY, ADD UNIQUE (name)")
}

// wantTokensToCount checks the locks that have tokens, with each way of counting rows and sending statements.
func (w *world) wantTokensToCount() {
	w.Helper()
	for _, kind := range []string{table, record} {
		for _, params := range []string{"&clientFoundRows=false", "&clientFoundRows=true", "&interpolateParams=false"} {
			l := w.locker(kind, w.pool(params))
			for token := range lock.Token(3) {
				w.wantToken(l, kind+params, token+1)
			}
		}
	}
}

func (w *world) addTriggers(event, body string) {
	for _, kind := range []string{table, record} {
		name := w.table(kind) + "_" + strings.ReplaceAll(event, " ", "_")
		w.exec("CREATE TRIGGER " + name + " " + event + " ON " + w.table(kind) + " FOR EACH ROW " + body)
	}
}

func autoIncrement(w *world) {
	w.addID()
	w.wantTokensToCount()

	// The row is taken when the reading of its token fails, so the waiter must release it.
	deadlock := &mysql.MySQLError{Number: 1213}
	w.b.Tap.On("FOR UPDATE", func(context.Context, func() error) error { return deadlock })
	defer w.b.Tap.Clear()
	w.wantToken(w.locker(table, w.b.DB), "interrupted", 2)
}

// The trigger changes the row even when the lock is refused.
func triggerSetsColumn(w *world) {
	w.addID()
	w.alterAll("ADD updated_at DATETIME(6)")
	w.addTriggers("BEFORE UPDATE", "SET NEW.updated_at = NOW(6)")
	w.wantTokensToCount()
}

func auditTriggers(w *world) {
	audit := w.table("audit")
	w.exec("CREATE TABLE " + audit + " (id BIGINT AUTO_INCREMENT PRIMARY KEY, name VARBINARY(255))")
	for _, event := range []string{"AFTER INSERT", "AFTER UPDATE"} {
		w.addTriggers(event, "INSERT INTO "+audit+" (name) VALUES (NEW.name)")
	}
	w.wantTokensToCount()
}

func raisedFloor(w *world) {
	w.addID()
	w.exec("INSERT INTO " + w.table(table) + "_floor VALUES (1, 500, 0)")
	l := w.locker(table, w.b.DB)
	w.wantToken(l, "first", 501)
	w.b.Tap.Requests()
	w.wantToken(l, "second", 501)
	if sent := w.b.Tap.Requests(); len(sent) != 4 {
		w.Errorf("a grant, its token, a refusal and a release took %q", sent)
	}
}
