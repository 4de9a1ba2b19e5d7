package rowstore

import (
	"cmp"
	"database/sql/driver"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
)

// session is one connection at the server.
type session struct {
	db        *DB
	backend   *backend     // nil while it has none; see borrow
	tx        *transaction // nil between transactions
	level     isolation
	nextLevel isolation // of the next transaction only, or empty
	lockWait  time.Duration
	saved     time.Duration // the bound before it was changed, as impl/rowlock keeps it in a variable
	waiting   *wait
	closed    bool
	timedOut  bool   // closed for Config.IdleSession
	idle      func() // cancels the end of an idle session
}

var (
	_ simsql.Observed = (*session)(nil)
	_ simsql.Outliner = (*session)(nil)
)

// Do implements simsql.Session.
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
	s.db.start(s, st, done)
}

// sent reports whether the waiting statement is one of the session's.
func (s *session) sent(w *wait) bool { return w.running.session == s }

// Close implements simsql.Session.
func (s *session) Close() {
	if s.tx == nil && s.db.exact {
		s.end(simsql.LocksFreed)
	} else {
		s.end(simsql.RolledBack)
	}
}

// end closes the session, and says why if that undoes something.
func (s *session) end(why string) {
	s.stopIdling()
	if s.closed {
		return
	}
	s.closed = true
	undone := s.current() != nil
	s.db.abandon(s.sent)
	freed := s.hasSessionLock()
	s.db.holds = slices.DeleteFunc(s.db.holds, s.has)
	if s.tx != nil {
		s.db.rollback(s.tx)
	}
	if undone || freed {
		s.db.changed(why, s)
	}
	s.db.sessions = slices.DeleteFunc(s.db.sessions, func(o *session) bool { return o == s })
	s.db.wake()
}

// startIdling ends the session if it stays idle for too long.
func (s *session) startIdling() {
	s.stopIdling() // a duplicated statement is answered twice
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

// State implements simsql.Observed.
func (s *session) State() simsql.SessionState {
	var out simsql.SessionState
	for _, name := range s.ownLocks() {
		out.State = simsql.Idle
		out.Hold(name)
	}
	tx := s.current()
	if tx == nil {
		return out
	}
	out.State = "in transaction"
	if tx.broken {
		out.State = "aborted"
	}
	for _, r := range tx.rows() {
		out.Hold(r.name())
	}
	for _, g := range tx.gaps {
		if !g.inDoubt {
			out.Hold(g.name())
		}
	}
	if w := s.waiting; w != nil {
		out.Wait(w.name)
		out.For = slicex.Map(s.db.blockers(w, simsql.MaxFor+1), func(tx *transaction) simsql.Session { return tx.session })
		out.FarBack, out.Limited = w.isFarBack(), w.limited
	}
	return out
}

// Outline implements simsql.Outliner.
func (s *session) Outline() simsql.Outline {
	tx := s.current()
	if s.db.exact && s.hasSessionLock() {
		return simsql.Outline{}
	}
	if tx == nil {
		return simsql.Outline{Complete: true}
	}
	if len(tx.locks)+len(tx.gaps)+len(tx.written) > 0 || tx.snapshot >= 0 && tx.snapshot != s.db.commits {
		return simsql.Outline{}
	}
	out := simsql.Outline{Complete: true, Open: true, Aborted: tx.broken}
	w := s.waiting
	if w == nil {
		return out
	}
	var first *transaction
	several := s.db.anyBlocker(w, func(tx *transaction) bool {
		first = cmp.Or(first, tx)
		return tx != first
	})
	out.Wait, out.Several, out.Complete = w.ticket, several, !several || w.isFarBack()
	if first != nil {
		out.First = first.session
		out.Complete = out.Complete && !first.session.closed // the record renames a closed session
	}
	return out
}

// View implements simsql.Observed.
func (s *session) View(query string) ([][]driver.Value, error) {
	tx, snapshot := s.sees()
	a := s.db.read(simsql.Statement{Text: query}, tx, snapshot)
	return a.Rows, a.Err
}

// sees returns the transaction and the snapshot of the session's next read.
func (s *session) sees() (tx *transaction, snapshot int64) {
	tx = s.current()
	if tx != nil && tx.snapshot >= 0 {
		return tx, tx.snapshot
	}
	return tx, s.db.commits
}

// current returns the transaction of the session, that of a single statement which
// waits included.
func (s *session) current() *transaction {
	if s.tx == nil && s.waiting != nil {
		return s.waiting.running.tx
	}
	return s.tx
}
