package sqlengine_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	_ "github.com/lockstep-sim/lockstep/impl/drivers/mysql"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/internal/sqltest"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/rowlock"
	"github.com/lockstep-sim/lockstep/impl/sessionlock"
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

var settingCases = []serverCase{
	{"Check_soundServer", everywhere, soundServer},
	{"Check_autocommit", mysqlFamily, autocommitOff},
	{"Check_chainedCommits", mysqlFamily, func(w *world) {
		w.verdicts(w.pool("&completion_type=1"), "completion_type is CHAIN", []string{record}, []string{table})
	}},
	{"Check_engine", mysqlFamily, func(w *world) {
		w.alterAll("ENGINE = MyISAM")
		w.verdicts(w.b.DB, "is MyISAM", []string{record, row}, []string{table})
	}},
	{"Check_noPrimaryKey", mysqlFamily, func(w *world) {
		w.alterAll("DROP PRIMARY KEY, ADD KEY (name)")
		w.verdicts(w.b.DB, "unique key", []string{table}, []string{record, row})
	}},
	{"Check_textKeys", mysqlFamily, func(w *world) {
		w.alterAll("MODIFY name VARCHAR(255) NOT NULL")
		w.verdicts(w.b.DB, "varchar(255)", nil, []string{table, record, row})
	}},
	{"Check_lazyLog", mysqlFamily, func(w *world) {
		w.execAndUndo("SET GLOBAL innodb_flush_log_at_trx_commit = 0", "SET GLOBAL innodb_flush_log_at_trx_commit = 2")
		w.verdicts(w.ordinaryUser(), "innodb_flush_log_at_trx_commit is 0", nil, []string{table, record})
	}},
	{"Check_idleTimeout", mysqlFamily, func(w *world) {
		w.verdicts(w.pool("&wait_timeout=600"), "wait_timeout is 600", nil, []string{row, session})
	}},
	{"Check_multiPrimaryGroup", "mysql", func(w *world) {
		w.execAndUndo("INSTALL PLUGIN group_replication SONAME 'group_replication.so'", "UNINSTALL PLUGIN group_replication")
		w.exec("SET GLOBAL group_replication_single_primary_mode = OFF")
		w.verdicts(w.b.DB, "same node", nil, kinds)
	}},
	{"Check_asynchronousCommit", "postgres", func(w *world) {
		w.verdicts(w.pool("&synchronous_commit=off"), "synchronous_commit is off", nil, []string{table, record})
	}},
	{"Check_idleTransactionTimeout", "postgres", func(w *world) {
		w.verdicts(w.pool("&idle_in_transaction_session_timeout=600000"), "idle_in_transaction", nil, []string{row})
	}},
	{"Check_unloggedTable", "postgres", func(w *world) {
		w.alterAll("SET UNLOGGED")
		w.verdicts(w.b.DB, "is unlogged", nil, []string{table, record})
	}},
}

// roleCases come last, because they change the server for good.
var roleCases = []serverCase{
	{"Lease_switchover", mysqlFamily, switchover},
	{"Lease_demotion", "postgres", demotion},
	{"Lease_stalePool", everywhere, stalePool},
	{"Release_withoutPrimary", "postgres", releaseWithoutPrimary},
	{"Acquire_noWritableHost", "postgres", noWritableHost},
	{"Lease_readOnlyRole", "postgres", readOnlyRole},
	{"InLease_demotion", "postgres", demotionBetweenUses},
	{"Check_standby", "postgres", func(w *world) {
		standby := w.b.Server.(*realserver.PostgresServer).Standby(w)
		w.verdicts(w.dial(standby.DSN()), "pg_is_in_recovery", kinds, nil)
	}},
	{"Check_writableReplica", mysqlFamily, writableReplica},
	{"Check_innodbReadOnly", "mysql", innodbReadOnly},
}

func (w *world) alterAll(change string) {
	for _, kind := range []string{table, record, row} {
		w.exec("ALTER TABLE " + w.table(kind) + " " + change)
	}
}

// verdicts checks that a cause refuses some kinds of lock, warns others, and leaves the rest alone.
func (w *world) verdicts(db *sql.DB, cause string, refused, warned []string) {
	w.Helper()
	for _, kind := range kinds {
		l := w.locker(kind, db)
		c := w.acquire(l)
		if !slices.Contains(refused, kind) {
			c.granted()
			if got := strings.Contains(c.warnings, cause); got != slices.Contains(warned, kind) {
				w.Errorf("%s: the warnings are %q; %q should be among them: %v", kind, c.warnings, cause, !got)
			}
			continue
		}
		for what, err := range map[string]error{"Acquire": c.result(), "Ping": l.Ping(w.Context())} {
			if !errors.Is(err, lock.ErrUnsafeServer) || !strings.Contains(err.Error(), cause) {
				w.Errorf("%s: %s = %v, want ErrUnsafeServer with %q", kind, what, err, cause)
			}
		}
		must(w, l.Close())
	}
}

// The test servers do not wait for the disk, which deserves its warning.
func soundServer(w *world) {
	w.checkEvery = time.Second
	for _, kind := range kinds {
		c := w.acquire(w.locker(kind, w.b.DB))
		c.granted()
		for warning := range strings.Lines(c.warnings) {
			if !strings.HasPrefix(warning, "fsync is off") && !strings.HasPrefix(warning, "innodb_flush_log_at_trx_commit is 2") {
				w.Errorf("%s: %s", kind, warning)
			}
		}
	}
}

func autocommitOff(w *world) {
	db := w.pool("&autocommit=0")
	db.SetMaxIdleConns(0)
	w.verdicts(db, "autocommit is OFF", []string{table, record}, nil)
	for _, kind := range []string{row, session} {
		w.take(w.locker(kind, db))
		_, err := w.locker(kind, db).TryAcquire(w.Context(), w.key)
		w.want(kind, err, lock.ErrHeld)
	}
	rows, err := rowlock.New(db, rowlock.Config{Dialect: w.b.Dialect})
	must(w, err)
	_, err = rows.Exec(w.Context(), "INSERT INTO "+w.table(row)+" VALUES ('lost')")
	w.want("Exec", err, lock.ErrUnsafeServer)
}

// The user of the tests is privileged, so read_only does not stop its statements.
func switchover(w *world) {
	w.checkEvery = 10 * time.Millisecond
	var leases []lock.Lease
	var waiters []*call
	for _, kind := range []string{row, session} {
		leases = append(leases, w.take(w.locker(kind, w.b.DB)))
		if kind == session {
			w.slice = time.Hour
		}
		waiters = append(waiters, w.acquire(w.locker(kind, w.b.DB)).waiting(""))
	}
	w.until("SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE STATE = 'User lock'")
	creator := w.locker(row, w.b.DB)
	must(w, creator.(*rowlock.Mutex).CreateSchema(w.Context()))
	w.execAndUndo("SET GLOBAL read_only = ON", "SET GLOBAL read_only = OFF")
	for i, lease := range leases {
		select {
		case <-lease.Done():
		case <-w.within(patience).Done():
			w.Fatal("a holder keeps its lease on the old primary")
		}
		waiters[i].waiting("read-only")
	}
	w.verdicts(w.b.DB, "read_only is ON", kinds, nil)
	newcomer := w.acquire(creator).waiting("read-only")
	newcomer.cancel()
	w.want("a first Acquire after CreateSchema", newcomer.result(), context.Canceled)
	w.exec("SET GLOBAL read_only = OFF")
	for _, c := range waiters {
		c.granted()
	}
}

// The server's source never answers, which does not stop the thread that applies its log.
func writableReplica(w *world) {
	user := w.ordinaryUser()
	_, port, _ := strings.Cut(w.b.Server.Addr(), ":")
	change := "CHANGE MASTER TO MASTER_HOST = '127.0.0.1', MASTER_PORT = %s, MASTER_USER = 'nobody'"
	if w.b.Name == "mysql" {
		change = "CHANGE REPLICATION SOURCE TO SOURCE_HOST = '127.0.0.1', SOURCE_PORT = %s, SOURCE_USER = 'nobody', " +
			"SOURCE_LOG_FILE = 'binlog.000007', SOURCE_LOG_POS = 4"
	}
	w.exec(fmt.Sprintf(change, port))
	w.execAndUndo("START REPLICA SQL_THREAD", "STOP REPLICA")
	for _, db := range []*sql.DB{w.b.DB, user} {
		w.verdicts(db, "is a replica", []string{session}, []string{table, record, row})
	}
	allowed, err := sessionlock.New(user, sessionlock.Config{Dialect: w.b.Dialect, RequestTimeout: patience, AllowReplica: true})
	must(w, err)
	w.acquire(allowed).granted()
	url := "mysql+session://lockstep:lockstep@" + w.b.Server.Addr() + "?tls=false"
	sqltest.Refused(w, url, "replica=true")
	_, err = sqltest.Open(w, url+"&replica=true")
	must(w, err)
	w.exec("STOP REPLICA")
	for _, db := range []*sql.DB{w.b.DB, user} {
		w.verdicts(db, "is a replica", nil, nil)
	}
}

func innodbReadOnly(w *world) {
	before := w.locker(session, w.b.DB)
	must(w, before.Ping(w.Context()))
	w.b.Server.(*realserver.MySQLServer).RestartWith(w, "innodb-read-only", "skip-replica-start", "event-scheduler=OFF")
	w.verdicts(w.pool(""), "innodb_read_only is ON", kinds, nil)
	_, err := before.TryAcquire(w.Context(), w.key)
	w.want("a mutex that knew the server as a primary", err, sqlengine.ErrReadOnly)
}
