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
	"github.com/lockstep-sim/lockstep/internal/dev/realserver"
)

var settingCases = []serverCase{
	{"Check_soundServer", everywhere, soundServer},
	{"Check_autocommit", mysqlFamily, autocommitOff},
	{"Check_chainedCommits", mysqlFamily, func(w *world) {
		w.verdicts(w.pool("&completion_type=1"), "completion_type is CHAIN", []string{table, record}, nil)
	}},
	{"Check_engine", mysqlFamily, func(w *world) {
		w.alterAll("ENGINE = MyISAM")
		w.verdicts(w.b.DB, "is MyISAM", []string{table, record, row}, nil)
	}},
	{"Check_noPrimaryKey", mysqlFamily, func(w *world) {
		w.alterAll("DROP PRIMARY KEY, ADD KEY (name)")
		w.verdicts(w.b.DB, "unique key", []string{table, record, row}, nil)
	}},
	{"Check_textKeys", mysqlFamily, func(w *world) {
		w.alterAll("MODIFY name VARCHAR(255) NOT NULL")
		w.verdicts(w.b.DB, "varchar(255)", nil, []string{table, record, row})
	}},
	{"Check_lazyLog", mysqlFamily, func(w *world) {
		user := w.ordinaryUser()
		for _, value := range []string{"0", "2"} {
			w.execAndUndo("SET GLOBAL innodb_flush_log_at_trx_commit = "+value, "SET GLOBAL innodb_flush_log_at_trx_commit = 1")
			w.risky(user, "innodb_flush_log_at_trx_commit is "+value, "data-loss", table, record)
		}
	}},
	{"Check_noBinaryLog", mysqlFamily, func(w *world) {
		w.execAndUndo("SET GLOBAL sync_binlog = 0", "SET GLOBAL sync_binlog = DEFAULT")
		w.verdicts(w.pool("&sql_log_bin=0"), "_bin", nil, nil)
	}},
	{"Check_idleTimeout", mysqlFamily, func(w *world) {
		w.verdicts(w.pool("&wait_timeout=600"), "wait_timeout is 600", []string{row, session}, nil)
	}},
	{"Check_idleTransactionTimeouts", "mariadb", func(w *world) {
		for _, kind := range []string{"", "write_", "readonly_"} {
			setting := "idle_" + kind + "transaction_timeout"
			w.verdicts(w.pool("&"+setting+"=600"), setting+" is 600", []string{row}, nil)
		}
	}},
	{"Check_multiPrimaryGroup", "mysql", func(w *world) {
		w.execAndUndo("INSTALL PLUGIN group_replication SONAME 'group_replication.so'", "UNINSTALL PLUGIN group_replication")
		w.exec("SET GLOBAL group_replication_single_primary_mode = OFF")
		w.risky(w.b.DB, "same node", "several-servers", kinds...)
	}},
	{"Check_noFsync", "postgres", noFsync},
	{"Check_neon", "postgres", neon},
	{"Check_refusalKeepsTheConnection", everywhere, refusalKeepsTheConnection},
	{"Check_leavesNoTransaction", mysqlFamily, leavesNoTransaction},
	{"Check_unanswered", everywhere, unansweredCheck},
	{"Check_busyCatalogue", everywhere, busyCatalogue},
	{"Check_outlivesItsCall", everywhere, outlivesItsCall},
	{"Check_poolerSearchOutlivesItsCall", "postgres", poolerSearchOutlivesItsCall},
	{"Check_keepsValues", everywhere, keepsValues},
	{"Check_ownTimeout", "postgres", ownTimeout},
	{"Check_limitsEachRequest", everywhere, limitsEachRequest},
	{"Acquire_synchronousStandby", "postgres", synchronousStandby},
	{"Commit_synchronous", "postgres", synchronousCommits},
	{"Acquire_crashWithAsynchronousCommit", "postgres", crashWithAsynchronousCommit},
	{"Lease_transactionTimeout", "postgres", transactionTimeout},
	{"InLease_transactionTimeout", "postgres", transactionTimeoutInLease},
	{"Check_idleTimeoutBehindPooler", "postgres", idleTimeoutBehindPooler},
	{"Check_subscribedTable", "postgres", subscribedTable},
	{"Check_idleSessionTimeout", "postgres", func(w *world) {
		w.verdicts(w.pool("&idle_session_timeout=600000"), "idle_session_timeout", []string{session}, nil)
	}},
	{"Check_idleTransactionTimeout", "postgres", func(w *world) {
		w.verdicts(w.pool("&idle_in_transaction_session_timeout=600000"), "idle_in_transaction", []string{row}, nil)
	}},
	{"Check_unloggedTable", "postgres", func(w *world) {
		w.alterAll("SET UNLOGGED")
		w.risky(w.b.DB, "is unlogged", "data-loss", table, record)
	}},
	{"Check_unloggedPartition", "postgres", func(w *world) {
		name := w.table(table)
		w.exec("ALTER TABLE " + name + " RENAME TO " + name + "_part")
		w.exec("CREATE TABLE " + name + " (LIKE " + name + "_part INCLUDING ALL) PARTITION BY HASH (name)")
		w.exec("ALTER TABLE " + name + "_part SET UNLOGGED")
		w.exec("ALTER TABLE " + name + " ATTACH PARTITION " + name + "_part FOR VALUES WITH (MODULUS 1, REMAINDER 0)")
		w.risky(w.b.DB, "is unlogged", "data-loss", table)
	}},
	{"Check_viewOfUnloggedTable", "postgres", func(w *world) {
		name := w.table(table)
		w.exec("ALTER TABLE " + name + " RENAME TO " + name + "_rows")
		w.exec("ALTER TABLE " + name + "_rows SET UNLOGGED")
		w.exec("CREATE VIEW " + name + " AS SELECT * FROM " + name + "_rows")
		w.verdicts(w.b.DB, "is unlogged", []string{table}, nil)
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
	{"Check_binaryLog", "mysql", binaryLog},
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

// risky checks that a cause refuses some kinds of lock, unless they accept the named risk.
func (w *world) risky(db *sql.DB, cause, risk string, refused ...string) {
	w.Helper()
	a, err := lock.ParseAddress("mysql://db?accept=" + risk)
	must(w, err)
	named := a.Params.Accept()
	w.accept = ^named
	w.verdicts(db, cause, refused, nil)
	w.verdicts(db, "accept="+risk, refused, nil)
	w.accept = named
	w.verdicts(db, cause, nil, nil)
	w.accept = 0
}

func soundServer(w *world) {
	w.checkEvery = time.Second
	for _, kind := range kinds {
		c := w.acquire(w.locker(kind, w.b.DB))
		c.granted()
		if c.warnings != "" {
			w.Errorf("%s: %s", kind, c.warnings)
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
		w.risky(db, "is a replica", "replica", kinds...)
	}
	for _, scheme := range []string{"mysql", "mysql+session"} {
		url := scheme + "://lockstep:lockstep@" + w.b.Server.Addr() + "/lockstep?tls=false"
		sqltest.Refused(w, url, "is a replica")
		sqltest.Refused(w, url+"&replica=true", "unknown parameter")
		_, err := sqltest.Open(w, url+"&accept=replica")
		must(w, err)
	}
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

// subscribedTable subscribes to a database of the same server. The subscription has no slot, so nothing arrives.
func subscribedTable(w *world) {
	w.execAndUndo("CREATE DATABASE publisher", "DROP DATABASE publisher WITH (FORCE)")
	dsn := "postgres://postgres@" + w.b.Server.Addr() + "/publisher"
	_, err := w.dial(dsn).Exec(fmt.Sprintf("CREATE TABLE %s (); CREATE TABLE %s (); CREATE TABLE %s (); "+
		"CREATE PUBLICATION p FOR ALL TABLES", w.table(table), w.table(record), w.table(row)))
	must(w, err)
	w.execAndUndo("CREATE SUBSCRIPTION s CONNECTION '"+dsn+"' PUBLICATION p WITH (create_slot = false, copy_data = false)",
		"DROP SUBSCRIPTION s")
	w.Cleanup(func() { w.exec("ALTER SUBSCRIPTION s DISABLE; ALTER SUBSCRIPTION s SET (slot_name = NONE)") })
	w.risky(w.b.DB, "is a replica", "replica", table, record, row)
	w.exec("ALTER SUBSCRIPTION s DISABLE")
	w.verdicts(w.b.DB, "is a replica", nil, nil)
}
