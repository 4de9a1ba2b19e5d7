package realdb

import (
	"cmp"
	"database/sql/driver"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// A server's timers run in real time, of which a run takes milliseconds. So the timers of a wait are kept
// here in virtual time. When one goes off, the statement is cancelled, and gets the answer that the server would give.

// The defaults of deadlock_timeout and innodb_lock_wait_timeout.
const deadlockTimeout, innodbLockWait = time.Second, 50 * time.Second

// MySQL's numbers of errors.
const mysqlTimeout, mysqlDeadlock = 1205, 1213

// mariaDBConflict is the error of innodb_snapshot_isolation. Like a deadlock, it rolls the whole transaction back.
const mariaDBConflict = 1020

var (
	errDeadlock        = &pgconn.PgError{Severity: "ERROR", Code: "40P01", Message: "deadlock detected"}
	errPostgresTimeout = &pgconn.PgError{Severity: "ERROR", Code: "55P03", Message: "canceling statement due to lock timeout"}
	errCancelled       = &pgconn.PgError{Severity: "ERROR", Code: "57014", Message: "canceling statement due to statement timeout"}
	errMySQLTimeout    = &mysql.MySQLError{
		Number: mysqlTimeout, SQLState: [5]byte([]byte("HY000")), Message: "Lock wait timeout exceeded; try restarting transaction",
	}
)

// isRealTimer reports whether one of the server's own timers has ended a wait.
func isRealTimer(err error) bool {
	code := state(err)
	return code == errPostgresTimeout.Code || code == errDeadlock.Code || code == errCancelled.Code || isMySQL(err, mysqlTimeout)
}

// limits are PostgreSQL's lock_timeout and statement_timeout; 0 means for ever.
type limits struct{ lock, statement time.Duration }

// limitsFor is called before a statement is sent, because only MySQL shows the settings of another session.
func (s *session) limitsFor(st simsql.Statement) limits {
	db, outline := s.db, sqltext.Outline(st.Text)
	if db.dialect == &mariaDB && strings.HasPrefix(outline, "SET ") {
		filled := sqltext.Outline(sqltext.Replace(st.Text, false, func(n int) string { return simsql.Value(st.Args[n]) }))
		for _, name := range lockWaitName.FindAllString(outline, -1) {
			s.sets[name] = filled
		}
	}
	if db.dialect != &postgres || !db.file.timeouts || s.aborted || controls(outline) {
		return limits{}
	}
	// SHOW leaves no trace in a session. A SELECT would take the transaction's snapshot.
	return limits{s.duration(s.link, "SHOW lock_timeout"), s.duration(s.link, "SHOW statement_timeout")}
}

// duration returns the setting that a query selects with its unit. Days count as for ever.
func (s *session) duration(l *link, query string) (d time.Duration) {
	if rows, _ := s.db.run(l, query); len(rows) > 0 {
		d, _ = time.ParseDuration(strings.Replace(fmt.Sprint(rows[0][0]), "min", "m", 1))
	}
	return d
}

var lockWaitName = regexp.MustCompile(`(?i)\b(INNODB_)?LOCK_WAIT_TIMEOUT\b`)

// lockWait returns one of MySQL's timeouts for the session, or standard if the file leaves it alone.
func (s *session) lockWait(name string, standard time.Duration) time.Duration {
	db := s.db
	if db.file.timeouts && db.dialect == &mySQL {
		return s.duration(db.observer, fmt.Sprintf(`SELECT CONCAT(variable_value, 's') FROM performance_schema.variables_by_thread
			JOIN performance_schema.threads USING (thread_id) WHERE processlist_id = %d AND variable_name = '%s'`, s.id, name))
	}
	inRoutine := slices.ContainsFunc(db.file.routines, lockWaitName.MatchString)
	if s.sets[name] == "" && !inRoutine {
		return standard
	}
	m := regexp.MustCompile(`(?:^SET|,) (?:SESSION |@@|@@SESSION\.)?` + name + ` = (\d+)(?: ,|$)`).FindStringSubmatch(s.sets[name])
	if m == nil || inRoutine {
		s.refuse("MariaDB does not show how long this statement may wait: write the step SET " + strings.ToLower(name) + " = NUMBER")
		return 0
	}
	d, _ := time.ParseDuration(m[1] + "s") // centuries count as for ever
	return d
}

func (s *session) refuse(why string) { s.db.ok(simsql.Locate(s.statement, &simsql.Refusal{Why: why})) }

// Patterns for the definitions of routines.
var (
	// catches matches a handler that may catch a timeout or a deadlock, unlike the cancellation that is sent in their place.
	catches = regexp.MustCompile(`(?is)\bEXCEPTION\s+WHEN\b.*\b(others|lock_not_available|deadlock_detected|query_canceled|sqlstate)\b|` +
		`\bHANDLER\s+FOR\b[^;]*\b(SQLEXCEPTION|1205|HY000)\b`)
	// setsLockTimeout captures the digits and the unit of the new value, if it is a constant.
	setsLockTimeout = regexp.MustCompile(`(?i)(?:\bSET\s+(?:\w+\s+)?|set_config\s*\(\s*')lock_timeout(?:\W+(?:TO\W+)?(\d+) ?(s|min)?)?`)
)

// startTimers is called when the statement begins to wait.
func (s *session) startTimers() {
	s.timers = []func(){}
	switch {
	case s.db.dialect == &postgres:
		s.limitRoutines()
		if s.deadline == nil && s.limits.statement > 0 {
			s.limited = true
			s.deadline = s.db.cfg.After(s.limits.statement, func() { s.endWait(simsql.Answer{Err: errCancelled}) })
		}
		s.after(s.limits.lock, simsql.Answer{Err: errPostgresTimeout})
		s.timers = append(s.timers, s.db.cfg.After(deadlockTimeout, s.checkDeadlock))
	case s.block.kind == advisory:
		s.limitNamedLock()
	case s.block.kind == "row":
		s.after(s.lockWait("INNODB_LOCK_WAIT_TIMEOUT", innodbLockWait), simsql.Answer{Err: errMySQLTimeout})
	default:
		if d := s.lockWait("LOCK_WAIT_TIMEOUT", 0); d < 24*time.Hour { // the defaults, a day or a year, count as for ever
			s.after(d, simsql.Answer{Err: errMySQLTimeout})
		}
	}
}

// limitRoutines refuses a wait that lasts as long as a lock_timeout which the statement's routines set, or may set.
func (s *session) limitRoutines() {
	for _, m := range setsLockTimeout.FindAllStringSubmatch(strings.Join(s.db.file.called(s.statement.Text), "\n"), -1) {
		d, err := time.ParseDuration(m[1] + cmp.Or(strings.TrimSuffix(m[2], "in"), "ms"))
		if d > 0 || err != nil {
			s.timers = append(s.timers, s.db.cfg.After(d, func() {
				s.refuse("lockstep cannot follow a lock_timeout that is set within a function or procedure: write SET as a client's step")
			}))
		}
	}
}

// checkDeadlock fails the statement if it is in a cycle of held locks. PostgreSQL can resolve any other cycle by
// reordering a queue, so the run then waits for the server's own check, in real time.
func (s *session) checkDeadlock() {
	db := s.db
	if !inCycle(s.id, db.waits) {
		return
	}
	rows, _ := db.run(db.observer, heldAgainst)
	if held, _ := blocks(rows, nil); inCycle(s.id, held) {
		s.endWait(simsql.Answer{Err: errDeadlock})
		return
	}
	s.overdue = true
	woken := db.settle(nil)
	s.overdue = false
	db.deliver(nil, woken)
}

// after ends the wait with an answer after d, unless d is not positive.
func (s *session) after(d time.Duration, instead simsql.Answer) {
	if d > 0 {
		s.limited = true
		s.timers = append(s.timers, s.db.cfg.After(d, func() { s.endWait(instead) }))
	}
}

// endWait cancels the statement, and gives it the answer of the server's timer.
func (s *session) endWait(instead simsql.Answer) {
	if slices.ContainsFunc(s.db.file.called(s.statement.Text), catches.MatchString) {
		s.refuse("a timeout or a deadlock ends this wait in virtual time, so the handler in a function or procedure would miss it")
	}
	s.interrupt()
	if s.db.failure == nil {
		s.answer, s.cancelled = &instead, true
		s.db.proceed(s)
	}
}

func (s *session) stopTimers() {
	for _, cancel := range s.timers {
		cancel()
	}
	s.timers = nil
}

var getLock = regexp.MustCompile(`^SELECT GET_LOCK \( .* , (- )?(\d+(?:\.\d+)?|\$\w+) \)( AS)?( \w+| \?)?$`)

// limitNamedLock ends the wait of a GET_LOCK after its seconds.
func (s *session) limitNamedLock() {
	st := s.statement
	m := getLock.FindStringSubmatch(sqltext.Outline(st.Text))
	if m == nil || len(namedLocks.FindAllString(m[0], 2)) > 1 {
		s.refuse("a GET_LOCK that waits has to be a statement of its own: SELECT GET_LOCK(NAME, SECONDS)")
		return
	}
	whole := math.Round // how MySQL makes an integer of the limit; MariaDB keeps the fraction
	if m[2][0] == '$' {
		whole = math.Trunc // a parameter with a fraction is sent as a text
		m[2] = fmt.Sprint(st.Args[len(st.Args)-1])
	}
	if seconds, _ := strconv.ParseFloat(m[2], 64); m[1] == "" { // a negative limit means for ever
		if s.db.dialect == &mySQL {
			seconds = whole(seconds)
		}
		d := time.Duration(min(seconds, math.MaxInt32) * float64(time.Second))
		s.after(d, simsql.Answer{Query: true, Rows: [][]driver.Value{{int64(0)}}})
	}
}
