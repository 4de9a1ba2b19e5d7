package sqlengine

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Locks is a set of kinds of lock.
type Locks uint8

// The kinds of lock. Each depends on other settings.
const (
	TableLock       Locks = 1 << iota // sqllock.Mutex
	RecordLock                        // rowlock.Record
	RowLock                           // rowlock.Mutex
	SessionLock                       // sessionlock.Mutex
	TransactionLock                   // sessionlock.Mutex with InTransaction

	committedRow  = TableLock | RecordLock // the grant outlives the connection
	withTable     = committedRow | RowLock
	withoutTable  = SessionLock | TransactionLock
	inTransaction = RowLock | TransactionLock
	allLocks      = withTable | withoutTable
)

// Server describes how one locker uses its database.
type Server struct {
	DB      *sql.DB
	Dialect dialect.Dialect
	Lock    Locks
	// Table has a row for each key. It is nil for a session lock.
	Table *Table
	// AllowReplica accepts a writable server that replicates from another.
	AllowReplica bool
	// MaxIdle is the longest time between two requests on a holder's connection.
	MaxIdle time.Duration
}

// A rule names a setting that breaks some kinds of lock and endangers others.
type rule struct {
	fact         string
	bad          func(value string, s Server) bool
	refuse, warn Locks
	kind         error  // the error matches it; may be nil
	consequence  string // follows "fact is value: "
}

// ErrAutocommit is the error for MySQL connections that do not commit single statements.
var ErrAutocommit = errors.New("a single statement is never committed, and is undone when its connection closes; " +
	"add autocommit=1 to the data source name")

const (
	lostInCrash    = "a crash can lose the latest grants, so that a lock and its token are given out twice"
	severalWriters = "the nodes of a cluster do not share their locks, so all clients must use the same node"
	endsIdleHolder = "the server may end a holder's session between two of its checks; raise it above CheckEvery + RequestTimeout"
)

// rules lists the settings and roles that break a lock. A fact in lower case with
// underscores is a server variable, described under its name in "Server Configuration"
// (PostgreSQL) or "Server System Variables" (MySQL, MariaDB). serverfacts.go finds
// the others. SQLite needs no rules: a crash of its machine also ends all holders.
var rules = []rule{
	// Roles. A standby grants row and session locks that its primary does not know, and
	// read_only does not stop a privileged user's writes.
	{fact: "pg_is_in_recovery()", bad: is("true"), refuse: allLocks, kind: ErrReadOnly},
	{fact: PostgresReadOnly, bad: is("on"), refuse: withoutTable, kind: ErrReadOnly}, // the other locks fail to write
	{fact: "read_only", bad: isNot("OFF"), refuse: allLocks, kind: ErrReadOnly},
	{fact: "innodb_read_only", bad: is("ON"), refuse: allLocks, kind: ErrReadOnly},
	// A MySQL replica is writable by default. It may also be the active one of two
	// primaries, so a lock whose table is part of the application's data only warns.
	{
		fact: factReplication, bad: isUnexpectedReplica, refuse: withoutTable, warn: withTable,
		consequence: "the server is a replica, and its source does not see these locks; all clients must use the same server " +
			"(if they do, sessionlock needs Config.AllowReplica, or replica=true in its URL)",
	},
	// "Known Limitations" of Galera; "Group Replication Limitations" of MySQL.
	{fact: "wsrep_on", bad: is("ON"), warn: allLocks, consequence: severalWriters},
	{fact: "group_replication_single_primary_mode", bad: is("OFF"), warn: allLocks, consequence: severalWriters},

	// Commits. Row and session locks begin their own transactions or need none.
	{fact: "autocommit", bad: is("OFF"), refuse: committedRow, kind: ErrAutocommit},
	{
		fact: "completion_type", bad: is("CHAIN"), refuse: RecordLock, warn: TableLock,
		consequence: "a COMMIT on this pool begins another transaction, in which grants and renewals stay uncommitted; " +
			"add completion_type=0 to the data source name",
	},

	// Durability. Row and session locks end with the server anyway.
	{fact: "fsync", bad: is("off"), warn: committedRow, consequence: lostInCrash},
	{fact: "synchronous_commit", bad: is("off"), warn: committedRow, consequence: lostInCrash},
	{fact: "innodb_flush_log_at_trx_commit", bad: is("0", "2"), warn: committedRow, consequence: lostInCrash},
	{fact: "sql_log_bin", bad: is("OFF"), warn: committedRow, consequence: "replicas get no grants, so a failover loses all locks and tokens"},

	// Time limits that free a lock under a living holder.
	{fact: "idle_session_timeout", bad: belowMaxIdle(time.Millisecond), warn: SessionLock, consequence: endsIdleHolder},
	{fact: "idle_in_transaction_session_timeout", bad: belowMaxIdle(time.Millisecond), warn: inTransaction, consequence: endsIdleHolder},
	{fact: "wait_timeout", bad: belowMaxIdle(time.Second), warn: SessionLock | RowLock, consequence: endsIdleHolder},
	{fact: "idle_transaction_timeout", bad: belowMaxIdle(time.Second), warn: RowLock, consequence: endsIdleHolder},
	{fact: "transaction_timeout", bad: isNot("0"), warn: inTransaction, consequence: "the server frees every lock that is held for longer"},

	// Tables that somebody else's migration has created; see CREATE TABLE in the manuals.
	{
		fact: factEngine, bad: isNot("InnoDB"), refuse: RecordLock | RowLock, warn: TableLock, kind: lock.ErrInvalid,
		consequence: "locks need row locks and transactions; run ALTER TABLE … ENGINE = InnoDB",
	},
	{
		fact: factPrimaryKey, bad: is("missing"), refuse: TableLock, warn: RecordLock | RowLock,
		consequence: "each client can insert its own row for a key; make name the primary key",
	},
	{
		fact: factKeyType, bad: isNot("exact"), warn: withTable,
		consequence: "keys that are long, or differ only in case or trailing spaces, can become one; use VARBINARY(255)",
	},
	{fact: factPersistence, bad: is("temporary"), refuse: withTable, consequence: "each connection has its own table"},
	{
		fact: factPersistence, bad: is("unlogged"), warn: committedRow,
		consequence: "a crash or a failover loses all locks and tokens; run ALTER TABLE … SET LOGGED",
	},
}

func is(values ...string) func(string, Server) bool {
	return func(value string, _ Server) bool { return slices.Contains(values, value) }
}

func isNot(good string) func(string, Server) bool {
	return func(value string, _ Server) bool { return value != good }
}

func isUnexpectedReplica(value string, s Server) bool { return value == "running" && !s.AllowReplica }

// belowMaxIdle matches a timeout, counted in unit, that a holder may exceed. Zero means
// none.
func belowMaxIdle(unit time.Duration) func(string, Server) bool {
	return func(value string, s Server) bool {
		n, _ := strconv.ParseInt(value, 10, 64)
		return n > 0 && time.Duration(n)*unit < s.MaxIdle
	}
}

// Check returns a function that checks the server's settings within timeout.
func (s Server) Check(clk clock.Clock, timeout time.Duration) lifecycle.Check {
	return func(ctx context.Context) (lifecycle.Verdict, error) {
		if s.Dialect.Kind() == dialect.KindSQLite {
			return lifecycle.Verdict{}, nil
		}
		ctx, cancel := clk.WithTimeout(ctx, timeout)
		defer cancel()
		v, err := s.verdict(ctx)
		if err != nil || v.Refusal != nil {
			return v, err
		}
		if err = s.Table.Pin(ctx); errors.Is(err, lock.ErrUnsafeServer) {
			return lifecycle.Verdict{Refusal: err}, nil
		}
		return v, err
	}
}

// verdict judges the primary, even if the pool has idle connections to its predecessor.
func (s Server) verdict(ctx context.Context) (v lifecycle.Verdict, err error) {
	_ = OnPrimary(ctx, s.DB, func() error { // the results keep its error
		var facts []fact
		facts, err = s.facts(ctx)
		v = s.evaluate(facts)
		return v.Refusal
	})
	return v, err
}

func (s Server) evaluate(facts []fact) (v lifecycle.Verdict) {
	for _, r := range rules {
		for _, f := range facts {
			switch {
			case f.name != r.fact || !r.bad(f.value, s):
			case r.refuse&s.Lock != 0:
				return lifecycle.Verdict{Refusal: r.explain(f)}
			case r.warn&s.Lock != 0:
				v.Warnings = append(v.Warnings, r.explain(f))
			}
		}
	}
	return v
}

func (r rule) explain(f fact) error {
	switch {
	case r.kind == nil:
		return fmt.Errorf("%v: %s", f, r.consequence)
	case r.consequence == "":
		return fmt.Errorf("%v: %w", f, r.kind)
	}
	return fmt.Errorf("%w: %v: %s", r.kind, f, r.consequence)
}
