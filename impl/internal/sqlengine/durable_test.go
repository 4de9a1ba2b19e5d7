package sqlengine_test

import (
	"database/sql"
	"errors"
	"path/filepath"
	"testing"

	_ "github.com/lockstep-sim/lockstep/impl/drivers/postgres"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

func noFsync(w *world) {
	url := realserver.Postgres(w, "fsync=off").DSN()
	sqltest.Refused(w, url, "fsync is off")
	_, err := sqltest.Open(w, url+"&accept=data-loss")
	must(w, err)
	w.acquire(w.locker(session, w.dial(url))).granted()
}

// A stock server with Neon's settings stands in for Neon. Nothing answers as walproposer, so no lock is taken.
func neon(w *world) {
	server := realserver.Postgres(w, "fsync=off", "synchronous_standby_names=walproposer", "synchronous_commit=local")
	_, err := sqltest.Open(w, server.DSN())
	must(w, err)
}

// A deferred trigger records the setting with which each write to a lock commits.
func synchronousCommits(w *world) {
	w.exec(`CREATE TABLE commits (setting text);
CREATE FUNCTION note_commit() RETURNS trigger LANGUAGE plpgsql AS
$$ BEGIN INSERT INTO commits VALUES (current_setting('synchronous_commit')); RETURN NULL; END $$`)
	for _, kind := range []string{table, record} {
		w.exec("CREATE CONSTRAINT TRIGGER note AFTER INSERT OR UPDATE ON " + w.table(kind) +
			" INITIALLY DEFERRED FOR EACH ROW WHEN (NEW.token > 0) EXECUTE FUNCTION note_commit()")
		for given, want := range map[string]string{"off": "on", "local": "on", "remote_apply": "remote_apply"} {
			w.exec("TRUNCATE commits")
			db := w.pool("&synchronous_commit=" + given)
			db.SetMaxOpenConns(1)
			lease := w.take(w.locker(kind, db))
			must(w, lease.(lock.Renewer).Renew(w.Context()))
			must(w, lease.Release(w.Context()))

			var got, after string
			w.b.Scan(w, "SELECT string_agg(setting, ' ') FROM commits", nil, &got)
			must(w, db.QueryRow("SHOW synchronous_commit").Scan(&after))
			if got != want+" "+want+" "+want || after != given {
				w.Errorf("%s with %s: grant, renewal and release commit with %q, and leave %q", kind, given, got, after)
			}
		}
	}
}

// With synchronous_commit=local, a commit would not wait for the standby, and a failover would lose the grant.
func synchronousStandby(w *world) {
	primary := realserver.Postgres(w, "synchronous_commit=local", "synchronous_standby_names=*")
	standby := primary.Standby(w)
	w = newWorld(w.T, sqltest.Backend{Name: w.b.Name, DB: w.dial(primary.DSN()), Dialect: w.b.Dialect, Server: primary})
	w.until("SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'sync'")
	for _, kind := range []string{table, record} {
		w.acquire(w.locker(kind, w.b.DB)).granted()
	}

	standby.Kill()
	var calls []*call
	for _, kind := range []string{table, record} {
		calls = append(calls, w.acquire(w.locker(kind, w.b.DB)))
	}
	w.until("SELECT (count(*) = 2)::int FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
	standby.Restart(w)
	for _, c := range calls {
		must(w, c.result())
	}
}

func crashWithAsynchronousCommit(w *world) {
	server := realserver.Postgres(w, "wal_writer_delay=10s")
	b := sqltest.Backend{Name: w.b.Name, DB: w.dial(server.DSN()), Dialect: w.b.Dialect, Server: server}
	w = newWorld(w.T, b)
	for _, kind := range []string{table, record} {
		w.take(w.locker(kind, w.pool("&synchronous_commit=off")))
		server.Restart(w)
		_, err := w.locker(kind, w.pool("")).TryAcquire(w.Context(), w.key)
		w.want(kind+" after the crash", err, lock.ErrHeld)
	}
}

func binaryLog(w *world) {
	w.b.Server.(*realserver.MySQLServer).RestartWith(w, "log-bin", "skip-replica-start")
	w.verdicts(w.pool(""), "_bin", nil, nil)
	w.risky(w.pool("&sql_log_bin=0"), "sql_log_bin is OFF", "data-loss", table, record)
	db := w.pool("")
	w.b.DB = db // the restart has closed the connections of the shared pool
	w.execAndUndo("SET GLOBAL sync_binlog = 0", "SET GLOBAL sync_binlog = 1")
	w.risky(db, "sync_binlog is 0", "data-loss", table, record)
}

func TestCheck_sqlite(t *testing.T) {
	for pragmas, refused := range map[string]bool{
		"":                          false,
		"_pragma=journal_mode(WAL)": false,
		"_pragma=synchronous(OFF)":  true,
		"_pragma=synchronous(NORMAL)&_pragma=journal_mode(WAL)": true,
	} {
		db, err := sql.Open("sqlite", filepath.Join(t.TempDir(), "locks.db")+"?"+pragmas)
		must(t, err)
		defer db.Close()
		m, err := sqllock.New(db, sqllock.Config{Dialect: dialect.SQLite()})
		must(t, err)
		if err := m.CreateSchema(t.Context()); errors.Is(err, lock.ErrUnsafeServer) != refused {
			t.Errorf("%q: CreateSchema = %v, want a refusal: %v", pragmas, err, refused)
		}
		m, err = sqllock.New(db, sqllock.Config{Dialect: dialect.SQLite(), Accept: lock.RiskDataLoss})
		must(t, err)
		must(t, m.Ping(t.Context()))
	}
}

// The pool has one connection, which is all that holds the user's setting and a database in memory.
func TestCheck_sqliteKeepsTheConnection(t *testing.T) {
	for path, want := range map[string]error{filepath.Join(t.TempDir(), "locks.db"): lock.ErrUnsafeServer, ":memory:": nil} {
		db, err := sql.Open("sqlite", path)
		must(t, err)
		defer db.Close()
		db.SetMaxOpenConns(1)
		_, err = db.Exec("PRAGMA synchronous = OFF; PRAGMA foreign_keys = ON; CREATE TABLE orders (id INTEGER)")
		must(t, err)
		m, err := sqllock.New(db, sqllock.Config{Dialect: dialect.SQLite()})
		must(t, err)
		if err := m.CreateSchema(t.Context()); !errors.Is(err, want) {
			t.Errorf("%s: CreateSchema = %v, want %v", path, err, want)
		}
		var enforced bool
		err = db.QueryRow("SELECT foreign_keys FROM pragma_foreign_keys LEFT JOIN orders").Scan(&enforced)
		if err != nil || !enforced {
			t.Errorf("%s: after the check, foreign_keys is %v: %v", path, enforced, err)
		}
	}
}
