package rowlock

import (
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

// Wait says what a transaction does when it meets a row that another one has
// locked. The zero value waits for up to [DefaultWait].
type Wait struct {
	how   manner
	limit time.Duration
	// idle, if set on a bounded wait, makes the server end the session once the client
	// has been silent for that long in the transaction.
	idle time.Duration
}

type manner int

const (
	bounded manner = iota
	atOnce
	passOver
)

// DefaultWait is the bound of the zero [Wait]. The databases' own is far longer
// (50 s on MySQL, no end on PostgreSQL), and behind one slow holder the callers
// pile up until the connections run out.
const DefaultWait = 3 * time.Second

// Within waits for up to limit, then fails with [ErrWaitTimeout]. The server
// counts the time: PostgreSQL and SQLite in milliseconds, MySQL and MariaDB in
// seconds, to which limit is rounded up.
func Within(limit time.Duration) Wait { return Wait{how: bounded, limit: limit} }

// NoWait fails with [ErrBusy] at once.
func NoWait() Wait { return Wait{how: atOnce} }

// SkipLocked leaves locked rows out of the result, which then is a true answer
// to no question but "what can I have?". On SQLite, where nothing can be
// skipped, it waits for the database like the zero value.
func SkipLocked() Wait { return Wait{how: passOver} }

// clause is what follows a SELECT that locks its rows.
func (w Wait) clause(k dialect.Kind) string {
	switch {
	case k == dialect.KindSQLite:
		return "" // the transaction has locked the database
	case w.how == atOnce:
		return "FOR UPDATE NOWAIT"
	case w.how == passOver:
		return "FOR UPDATE SKIP LOCKED"
	}
	return "FOR UPDATE"
}

// millis is the bound in the unit of PostgreSQL and SQLite. It is never 0,
// which means "for ever" to the one.
func (w Wait) millis() int64 {
	if w.limit <= 0 {
		return DefaultWait.Milliseconds()
	}
	return max(1, w.limit.Milliseconds())
}

// seconds is the bound in the unit of MySQL.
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
		if w.how == bounded {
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
		if w.how == bounded {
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
