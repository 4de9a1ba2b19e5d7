package sqlengine

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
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
	// Accept lists the risks that do not refuse the server.
	Accept lock.Risk
	// MaxIdle is the longest time between two requests on a holder's connection.
	MaxIdle time.Duration
	// Preflight, if not nil, ends the check of a lock without a table. It applies the limit to each request.
	Preflight func(context.Context, RequestLimit) error
	// OnLimits, if not nil, receives the limits of a server that passes the check.
	OnLimits func(TransactionLimits)
}

// TransactionLimits says what a server allows a lock that is held in an open transaction.
type TransactionLimits struct {
	// Timeout is PostgreSQL's transaction_timeout. Zero means none.
	Timeout time.Duration
	// Refusal is the check's refusal of a [TransactionLock], or nil. A session lock needs it
	// when it finds a pooler, and so turns to transactions after its own check.
	Refusal error
}

// A rule names a setting that breaks some kinds of lock. It refuses them if the setting can give
// two holders or repeat a token, and otherwise warns.
type rule struct {
	fact         string
	bad          func(value string, s Server) bool
	when         func(facts) bool // a further condition; may be nil
	refuse, warn Locks
	risk         lock.Risk // lifts the refusal if it is accepted; may be zero
	kind         error     // the error matches it; may be nil
	consequence  string    // follows "fact is value: "
}

// ErrAutocommit is the error for MySQL connections that do not commit single statements.
var ErrAutocommit = errors.New("a single statement is never committed, and is undone when its connection closes; " +
	"add autocommit=1 to the data source name")

const (
	lostInCrash    = "a crash can lose the latest grants, so that a lock and its token are given out twice; "
	severalWriters = "the nodes of a cluster do not share their locks; " +
		"use a server with a single primary, or send all clients to the same node"
	endsIdleHolder = "the server can free a lock before its holder notices; raise the setting to CheckEvery + " +
		"RequestTimeout, or lower those two (check= and timeout= in a URL)"
)

// transactionTimeout has no rule: package pinned ends a lease before it.
const transactionTimeout = "transaction_timeout"

// rules lists the settings and roles that break a lock. A fact in lower case with
// underscores is a server variable, described under its name in "Server Configuration"
// (PostgreSQL) or "Server System Variables" (MySQL, MariaDB). serverfacts.go finds
// the others. PostgreSQL's synchronous_commit needs no rule; see [Durably].
var rules = []rule{
	// Roles. A standby grants row and session locks that its primary does not know, and
	// read_only does not stop a privileged user's writes.
	{fact: "pg_is_in_recovery()", bad: is("true"), refuse: allLocks, kind: ErrReadOnly},
	{fact: PostgresReadOnly, bad: is("on"), refuse: withoutTable, kind: ErrReadOnly}, // the other locks fail to write
	{fact: "read_only", bad: isNot("OFF"), refuse: allLocks, kind: ErrReadOnly},
	{fact: "innodb_read_only", bad: is("ON"), refuse: allLocks, kind: ErrReadOnly},
	// A MySQL replica is writable by default, and a logical subscriber of PostgreSQL always is.
	// Either may also be the active one of two primaries.
	{
		fact: factReplication, bad: is("running"), refuse: allLocks, risk: lock.RiskReplica,
		consequence: "the server is a replica, and its source does not see these locks; connect to the source",
	},
	// "Known Limitations" of Galera; "Group Replication Limitations" of MySQL.
	{fact: "wsrep_on", bad: is("ON"), refuse: allLocks, risk: lock.RiskSeveralServers, consequence: severalWriters},
	{
		fact: "group_replication_single_primary_mode", bad: is("OFF"), refuse: allLocks, risk: lock.RiskSeveralServers,
		consequence: severalWriters,
	},

	// Commits. Row and session locks begin their own transactions or need none.
	{fact: "autocommit", bad: is("OFF"), refuse: committedRow, kind: ErrAutocommit},
	{
		fact: "completion_type", bad: is("CHAIN"), refuse: committedRow,
		consequence: "a COMMIT on this pool begins another transaction, in which grants and renewals stay uncommitted; " +
			"add completion_type=0 to the data source name",
	},

	// Durability. Row and session locks end with the server anyway.
	{
		fact: "fsync", bad: is("off"), when: storesOnOwnDisk, refuse: committedRow, risk: lock.RiskDataLoss,
		consequence: lostInCrash + "set fsync=on",
	},
	{
		fact: "innodb_flush_log_at_trx_commit", bad: is("0", "2"), refuse: committedRow, risk: lock.RiskDataLoss,
		consequence: lostInCrash + "set it to 1",
	},
	{
		fact: "sync_binlog", bad: isNot("1"), when: recoversFromBinaryLog, refuse: committedRow, risk: lock.RiskDataLoss,
		consequence: lostInCrash + "set it to 1",
	},
	{
		fact: "sql_log_bin", bad: is("OFF"), when: hasBinaryLog, refuse: committedRow, risk: lock.RiskDataLoss,
		consequence: "replicas get no grants, so a failover loses all locks and tokens; set sql_log_bin=1 for this pool",
	},
	// "PRAGMA synchronous" of SQLite. A crash of the machine ends all holders, but the tokens go back.
	{
		fact: factSynchronous, bad: is("OFF", "NORMAL in WAL mode"), refuse: committedRow, risk: lock.RiskDataLoss,
		consequence: "a power failure can lose the latest grants, so that their tokens are given out again; " +
			"set it to FULL in the data source name",
	},

	// Time limits that free a lock under a living holder.
	{fact: "idle_session_timeout", bad: belowMaxIdle(time.Millisecond), refuse: SessionLock, consequence: endsIdleHolder},
	{
		fact: "idle_in_transaction_session_timeout", bad: belowMaxIdle(time.Millisecond), refuse: inTransaction,
		consequence: endsIdleHolder,
	},
	{fact: "wait_timeout", bad: belowMaxIdle(time.Second), refuse: SessionLock | RowLock, consequence: endsIdleHolder},
	{fact: "idle_transaction_timeout", bad: belowMaxIdle(time.Second), refuse: RowLock, consequence: endsIdleHolder},
	{fact: "idle_write_transaction_timeout", bad: belowMaxIdle(time.Second), refuse: RowLock, consequence: endsIdleHolder},
	{fact: "idle_readonly_transaction_timeout", bad: belowMaxIdle(time.Second), refuse: RowLock, consequence: endsIdleHolder},

	// Tables that somebody else's migration has created; see CREATE TABLE in the manuals.
	{
		fact: factEngine, bad: isNot("InnoDB"), refuse: withTable, kind: lock.ErrInvalid,
		consequence: "locks need row locks and transactions; run ALTER TABLE … ENGINE = InnoDB",
	},
	{
		fact: factPrimaryKey, bad: is("missing"), refuse: withTable,
		consequence: "each client can insert its own row for a key; make name the primary key",
	},
	{ // Keys that become one exclude each other, which only makes clients wait.
		fact: factKeyType, bad: isNot("exact"), warn: withTable,
		consequence: "keys that are long, or differ only in case or trailing spaces, can become one; use VARBINARY(255)",
	},
	{fact: factPersistence, bad: is("temporary"), refuse: withTable, consequence: "each connection has its own table"},
	{
		fact: factPersistence, bad: is("unlogged"), refuse: committedRow, risk: lock.RiskDataLoss,
		consequence: "a crash or a failover loses all locks and tokens; run ALTER TABLE … SET LOGGED",
	},
}

// storesOnOwnDisk is false for Neon, whose commits wait until its storage service has them. Neon's source
// calls that standby walproposer, and its "Postgres compatibility" page explains fsync=off.
func storesOnOwnDisk(all facts) bool { return all.value("synchronous_standby_names") != "walproposer" }

func hasBinaryLog(all facts) bool { return all.value("log_bin") == "ON" }

// recoversFromBinaryLog reports whether a restart rolls back the commits that the binary log has lost.
// See MariaDB's "Binary Log Group Commit and InnoDB Flushing Performance", which also explains the 3.
// Its "InnoDB-Based Binary Log" is flushed with the commit, whatever sync_binlog says.
func recoversFromBinaryLog(all facts) bool {
	inInnoDB := strings.EqualFold(all.value("binlog_storage_engine"), "InnoDB")
	return hasBinaryLog(all) && !inInnoDB && all.value("innodb_flush_log_at_trx_commit") != "3"
}

func is(values ...string) func(string, Server) bool {
	return func(value string, _ Server) bool { return slices.Contains(values, value) }
}

func isNot(good string) func(string, Server) bool {
	return func(value string, _ Server) bool { return value != good }
}

// belowMaxIdle matches a timeout, counted in unit, that a holder may exceed. Zero means
// none.
func belowMaxIdle(unit time.Duration) func(string, Server) bool {
	return func(value string, s Server) bool {
		n, _ := strconv.ParseInt(value, 10, 64)
		return n > 0 && time.Duration(n)*unit < s.MaxIdle
	}
}

// Check returns a function that checks the server's settings for a locker with this request timeout.
func (s Server) Check(clk clock.Clock, timeout time.Duration) lifecycle.Check {
	limit := func(ctx context.Context) (context.Context, context.CancelFunc) {
		return clk.WithTimeout(ctx, lifecycle.CheckTimeout(timeout))
	}
	verdict := func(ctx context.Context) (lifecycle.Verdict, error) { return s.verdict(ctx, limit) }
	return func(ctx context.Context) (lifecycle.Verdict, error) {
		busy := func(err error) bool { return s.Dialect.Class(err).Transient() }
		v, err := Retry(ctx, clk, &Backoff{Min: defaultPollMin, Max: defaultPollMax}, maxTries, busy, verdict)
		if err != nil || v.Refusal != nil {
			return v, err
		}
		if s.Preflight != nil {
			return v, ExplainFullPool(s.DB, s.Preflight(ctx, limit))
		}
		if err = s.Table.pinWithin(ctx, limit); errors.Is(err, lock.ErrUnsafeServer) {
			return lifecycle.Verdict{Refusal: err}, nil
		}
		return v, err
	}
}

// A RequestLimit returns the context for one request.
type RequestLimit func(context.Context) (context.Context, context.CancelFunc)

// Scan reads the first row of a query within the limit.
func (limit RequestLimit) Scan(ctx context.Context, queryRow rowQuery, query string, dest ...any) error {
	ctx, cancel := limit(ctx)
	defer cancel()
	return queryRow(ctx, query).Scan(dest...)
}

type rowQuery = func(ctx context.Context, query string, args ...any) *sql.Row // as in sql.DB and sql.Conn

// verdict judges the primary, even if the pool has idle connections to its predecessor.
func (s Server) verdict(ctx context.Context, limit RequestLimit) (v lifecycle.Verdict, err error) {
	var all facts
	_ = OnPrimary(ctx, s.DB, func() error { // the results keep its error
		all, err = s.facts(ctx, limit)
		v = s.evaluate(all)
		return v.Refusal
	})
	if err == nil && v.Refusal == nil && s.OnLimits != nil {
		s.OnLimits(s.transactionLimits(all))
	}
	return v, err
}

func (s Server) transactionLimits(all facts) TransactionLimits {
	ms, _ := strconv.ParseInt(all.value(transactionTimeout), 10, 64) // it is missing before PostgreSQL 17
	s.Lock = TransactionLock
	return TransactionLimits{Timeout: time.Duration(ms) * time.Millisecond, Refusal: s.evaluate(all).Refusal}
}

func (s Server) evaluate(all facts) (v lifecycle.Verdict) {
	for _, r := range rules {
		if r.when != nil && !r.when(all) {
			continue
		}
		for _, f := range all {
			switch {
			case f.name != r.fact || !r.bad(f.value, s):
			case r.refuse&s.Lock != 0:
				if err := r.refusal(f, s.Accept); err != nil {
					return lifecycle.Verdict{Refusal: err}
				}
			case r.warn&s.Lock != 0:
				v.Warnings = append(v.Warnings, r.explain(f))
			}
		}
	}
	return v
}

// refusal returns the error for a bad fact, or nil if the rule's risk is accepted.
func (r rule) refusal(f fact, accepted lock.Risk) error {
	if r.risk == 0 {
		return r.explain(f)
	}
	return lifecycle.Unless(accepted, r.risk, r.explain(f))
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
