package rowlock

import (
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Wait selects what a transaction does at a row that another transaction has locked. The
// zero value waits for up to [DefaultWait].
type Wait struct {
	mode  waitMode
	limit time.Duration
	// idle, if set on a bounded wait, makes the server end the session once the client
	// has been silent for that long in the transaction.
	idle time.Duration
}

type waitMode int

const (
	bounded waitMode = iota
	noWait
	skipLocked
)

// DefaultWait is the limit of the zero [Wait]. The databases' defaults are far longer (50
// s on MySQL, unlimited on PostgreSQL), so one slow holder would exhaust the pool.
const DefaultWait = 3 * time.Second

// Within waits for up to limit, then fails with [ErrWaitTimeout]. The server measures the
// time: PostgreSQL and SQLite in milliseconds, MySQL and MariaDB in seconds, rounded up.
func Within(limit time.Duration) Wait { return Wait{mode: bounded, limit: limit} }

// NoWait fails with [ErrBusy] at once.
func NoWait() Wait { return Wait{mode: noWait} }

// SkipLocked omits locked rows from the result. Use it to claim work, not to count.
// SQLite cannot skip, and waits for the database like the zero value.
func SkipLocked() Wait { return Wait{mode: skipLocked} }

// clause returns the locking clause of a SELECT.
func (w Wait) clause(k dialect.Kind) string {
	switch {
	case k == dialect.KindSQLite:
		return "" // the transaction has locked the database
	case w.mode == noWait:
		return "FOR UPDATE NOWAIT"
	case w.mode == skipLocked:
		return "FOR UPDATE SKIP LOCKED"
	}
	return "FOR UPDATE"
}

// millis returns the limit for PostgreSQL and SQLite. It is never 0, which PostgreSQL
// reads as no limit.
func (w Wait) millis() int64 {
	if w.limit <= 0 {
		return DefaultWait.Milliseconds()
	}
	return max(1, w.limit.Milliseconds())
}

// seconds returns the limit for MySQL.
func (w Wait) seconds() int64 { return (w.millis() + 999) / 1000 }

// script contains the statements around a transaction.
type script struct {
	setUp []string // change the connection's settings
	begin []string // start the transaction
	end   []string // restore the settings before the connection returns to its pool
}

// script returns the statements that set the isolation level and bound the wait.
func (w Wait) script(cfg Config) (s script) {
	switch cfg.Dialect.Kind() {
	case dialect.KindPostgres:
		s.begin = []string{"BEGIN"}
		if cfg.ReadCommitted {
			s.begin[0] = "BEGIN ISOLATION LEVEL READ COMMITTED"
		}
		if w.mode == bounded {
			s.begin = append(s.begin, fmt.Sprintf("SET LOCAL lock_timeout = %d", w.millis()))
		}
		if w.idle > 0 {
			s.begin[1] += fmt.Sprintf("; SET LOCAL idle_in_transaction_session_timeout = %d", Within(w.idle).millis())
		}
	case dialect.KindMySQL:
		if cfg.ReadCommitted {
			s.begin = []string{"SET TRANSACTION ISOLATION LEVEL READ COMMITTED"}
		}
		s.begin = append(s.begin, "START TRANSACTION")
		if w.mode == bounded {
			s.setUp = []string{fmt.Sprintf("SET @lockstep_wait = @@SESSION.innodb_lock_wait_timeout, "+
				"SESSION innodb_lock_wait_timeout = %d", w.seconds())}
			s.end = []string{"SET SESSION innodb_lock_wait_timeout = @lockstep_wait"}
		}
		if w.idle > 0 {
			s.setUp[0] += fmt.Sprintf(", @lockstep_idle = @@SESSION.wait_timeout, SESSION wait_timeout = %d", Within(w.idle).seconds())
			s.end[0] += ", SESSION wait_timeout = @lockstep_idle"
		}
	default:
		s.begin = []string{"BEGIN IMMEDIATE"}
	}
	return s
}
