package rowstore

import (
	"database/sql/driver"
	"slices"
	"strconv"
	"time"

	"github.com/lockstep-sim/lockstep/internal/simsql"
)

// session is one connection at the server.
type session struct {
	db       *DB
	backend  *backend     // nil while it has none; see borrow
	tx       *transaction // nil between transactions
	lockWait time.Duration
	saved    time.Duration // the bound before it was changed, as impl/rowlock keeps it in a variable
	waiting  *wait
	closed   bool
	timedOut bool   // closed for Config.IdleSession
	idle     func() // cancels the end of an idle session
}

var _ simsql.Observed = (*session)(nil)

// Do implements sqlstore.Session.
func (s *session) Do(st simsql.Statement, done func(simsql.Answer)) {
	s.stopIdling()
	switch {
	case s.timedOut:
		done(simsql.Answer{Err: s.db.fail(idleSession), Last: true})
		return
	case s.closed:
		done(simsql.Answer{Err: s.db.fail(terminated)})
		return
	}
	s.borrow()
	parsed, err := parse(st.Text, st.Args)
	if err != nil {
		err = s.db.explain(syntax, err.Error())
	}
	s.db.attempt(&running{session: s, st: parsed, err: err, done: done, snapshot: s.db.commits})
}

// Close implements sqlstore.Session.
func (s *session) Close() { s.end("rolled back: the connection is gone") }

// end closes the session, and says why if that undoes something.
func (s *session) end(why string) {
	s.stopIdling()
	if s.closed {
		return
	}
	s.closed = true
	undone := s.current()
	if s.waiting != nil {
		s.db.forget(s.waiting)
	}
	freed := s.hasSessionLock()
	s.db.holds = slices.DeleteFunc(s.db.holds, s.has)
	if undone != nil {
		s.db.rollback(undone)
	}
	if undone != nil || freed {
		s.db.changed(why, s)
	}
	s.db.sessions = slices.DeleteFunc(s.db.sessions, func(o *session) bool { return o == s })
	s.db.wake()
}

// startIdling ends the session if it stays idle for too long.
func (s *session) startIdling() {
	switch cfg := s.db.cfg; {
	case s.closed:
	case s.tx != nil && cfg.Idle > 0:
		s.idle = cfg.After(cfg.Idle, func() { s.end("rolled back: the transaction was idle for too long") })
	case s.tx == nil && cfg.IdleSession > 0 && !cfg.Pooler && s.hasSessionLock():
		s.idle = cfg.After(cfg.IdleSession, func() {
			s.timedOut = true
			s.end(simsql.IdleSession)
		})
	}
}

// IdleLimit returns how long the session may stay idle after its last answer; 0 means no limit.
func (s *session) IdleLimit() time.Duration {
	switch {
	case s.idle == nil:
		return 0
	case s.tx != nil:
		return s.db.cfg.Idle
	}
	return s.db.cfg.IdleSession
}

func (s *session) stopIdling() {
	if s.idle != nil {
		s.idle()
		s.idle = nil
	}
}

// control executes a transaction control statement, and reports false for any other.
func (s *session) control(st *statement) (simsql.Answer, bool) {
	switch st.verb {
	case "BEGIN":
		s.begin()
	case "COMMIT", "ROLLBACK":
		s.finish(st.verb == "COMMIT")
	case "SAVEPOINT", "ROLLBACK TO", "RELEASE":
		return simsql.Answer{Affected: -1, Err: s.savepoint(st)}, true
	case "SET TRANSACTION":
		if s.tx != nil && s.db.innodb() {
			return failed(s.db.fail(inTransaction)), true
		}
	case "SET":
		for _, v := range st.settings {
			s.set(v)
		}
	default:
		return simsql.Answer{}, false
	}
	return simsql.Answer{Affected: -1}, true
}

// begin starts a transaction. If one is open, InnoDB commits it and PostgreSQL only warns.
func (s *session) begin() {
	if s.tx != nil && !s.db.innodb() {
		return
	}
	if s.tx != nil {
		s.db.commit(s.tx)
	}
	s.tx = newTransaction(s, true)
}

// finish ends the open transaction, if any. An aborted one is always rolled back.
func (s *session) finish(commit bool) {
	switch {
	case s.tx == nil:
	case commit && !s.tx.broken:
		s.db.commit(s.tx)
	default:
		s.db.rollback(s.tx)
	}
	if !s.db.innodb() { // on PostgreSQL a setting that is LOCAL ends with the transaction
		s.lockWait = s.db.cfg.LockWait
	}
}

func (s *session) savepoint(st *statement) error {
	if s.tx == nil {
		if st.verb == "SAVEPOINT" && s.db.innodb() {
			return nil // it is forgotten at once
		}
		return s.db.explain(syntax, st.verb+" outside a transaction")
	}
	if st.verb == "SAVEPOINT" {
		s.tx.save(st.name)
		return nil
	}
	i := s.tx.savepoint(st.name)
	switch {
	case i < 0:
		return s.db.explain(syntax, "no savepoint "+st.name)
	case st.verb == "RELEASE":
		s.tx.saved = s.tx.saved[:i]
	default:
		s.tx.rollbackTo(i)
	}
	return nil
}

// set changes the bound on waits: milliseconds on PostgreSQL, seconds on InnoDB. A variable
// restores the value saved in it.
func (s *session) set(v setting) {
	n, err := strconv.Atoi(v.value)
	switch {
	case v.name == "lock_timeout" && err == nil:
		s.lockWait = time.Duration(n) * time.Millisecond
	case v.name == "innodb_lock_wait_timeout" && err == nil:
		s.lockWait = time.Duration(n) * time.Second
	case v.name == "innodb_lock_wait_timeout":
		s.lockWait = s.saved
	case v.name[0] == '@':
		s.saved = s.lockWait
	}
}

// State implements sqlstore.Observed.
func (s *session) State() simsql.SessionState {
	tx := s.current()
	if tx == nil {
		return simsql.SessionState{}
	}
	out := simsql.SessionState{State: "in transaction"}
	if tx.broken {
		out.State = "aborted"
	}
	for _, r := range tx.locks {
		out.Hold(r.name())
	}
	for _, g := range tx.gaps {
		out.Hold(g.name())
	}
	if w := s.waiting; w != nil {
		out.Wait(w.name())
		for _, blocker := range s.db.blockers(w, simsql.MaxFor+1) {
			out.For = append(out.For, blocker.session)
		}
	}
	return out
}

// View implements sqlstore.Observed.
func (s *session) View(query string) ([][]driver.Value, error) {
	tx, snapshot := s.current(), s.db.commits
	if tx != nil && tx.snapshot >= 0 {
		snapshot = tx.snapshot
	}
	return s.db.view(query, tx, snapshot)
}

// current returns the transaction of the session, that of a single statement which
// waits included.
func (s *session) current() *transaction {
	if s.tx == nil && s.waiting != nil {
		return s.waiting.running.tx
	}
	return s.tx
}
