package realdb

import (
	"cmp"
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// session is a simulated session with its real connection.
type session struct {
	*link
	db            *DB
	open, aborted bool // its transaction
	// configured means that it may have run a statement whose effect may outlast a transaction, such as SET.
	configured   bool
	spoilt       bool     // a later session on its connection could notice what it has run
	began        int64    // the version of the data at the start of its transaction
	changed      bool     // its transaction may have changed data
	cancelled    bool     // a virtual timer has ended its last statement
	checksAtOnce bool     // its transaction defers no constraint or trigger
	locksTables  bool     // it is under MySQL's LOCK TABLES
	held         *request // the write whose commit is held back, or nil
	// sets holds the last SET statement for each of MariaDB's timeouts, as an outline with values.
	sets map[string]string

	*request // nil while it is idle
}

// request is a statement that has been sent.
type request struct {
	statement   simsql.Statement
	part        part
	autocommit  simsql.Autocommit // if it succeeds
	inseparable string            // see [simsql.Answer.Inseparable]
	done        func(simsql.Answer)
	reply       chan simsql.Answer
	answer      *simsql.Answer // once it has been taken from reply
	block       block          // what it waits for
	limits      limits
	result      simsql.Answer // of the part before its commit
	timers      []func()      // cancel those of its current wait
	deadline    func()        // cancels its statement_timeout
	limited     bool          // a timeout can end its wait
	overdue     bool          // the server has yet to resolve the cycle in which it waits
}

var _ simsql.Observed = (*session)(nil)

// Open implements simsql.Engine.
func (db *DB) Open() (simsql.Session, error) {
	s := &session{db: db, sets: map[string]string{}}
	if i := slices.IndexFunc(db.idle, func(l *link) bool { return l.matched == db.cfg.Matched }); i >= 0 {
		s.link = db.idle[i]
		db.idle = slices.Delete(db.idle, i, i+1)
	} else {
		var err error
		db.cfg.Outside(func() { s.link, err = db.server.connect(db.ctx, db.name, db.cfg.Matched) })
		if err != nil {
			db.ok(err)
			return nil, db.failure
		}
	}
	db.sessions = append(db.sessions, s)
	level := cmp.Or(strings.ReplaceAll(db.cfg.Isolation, "-", " "), db.dialect.level)
	db.run(s.link, fmt.Sprintf(db.dialect.begin, level))
	return s, db.failure
}

// Patterns for the outlines of statements.
var (
	// ordinary matches those that change no table's definition, and commit nothing within a transaction.
	ordinary = regexp.MustCompile(`^(SELECT|INSERT|UPDATE|DELETE|REPLACE|MERGE|WITH|SHOW|SAVEPOINT|RELEASE|ROLLBACK)\b`)
	writes   = regexp.MustCompile(`^(INSERT|UPDATE|DELETE|REPLACE|MERGE|WITH|CALL)\b`)
	// configures matches the ordinary ones that change the session.
	configures = regexp.MustCompile(`\bSET_CONFIG \(|@`)
	// commitsImplicitly matches those besides LOCK that end a transaction on MySQL, unless they are about a temporary table.
	commitsImplicitly = regexp.MustCompile(`^(TRUNCATE|ALTER|CREATE|DROP)\b`)
	temporary         = regexp.MustCompile(`^\w+ (OR REPLACE )?TEMPORARY TABLE\b`)
	showsErrors       = regexp.MustCompile(`^SHOW (WARNINGS|ERRORS)\b`)
)

// Do implements simsql.Session. Once the run has failed, it answers nothing.
func (s *session) Do(st simsql.Statement, done func(simsql.Answer)) {
	db, outline := s.db, sqltext.Outline(st.Text)
	if !slices.Contains(db.sessions, s) { // its link may serve another session by now
		done(simsql.Answer{Err: errors.New("the connection is closed"), Last: true})
		return
	}
	if s.cancelled && showsErrors.MatchString(outline) {
		why := "the server would report a cancelled statement, because that is how lockstep ends a wait in virtual time"
		done(simsql.Answer{Err: &simsql.Refusal{Why: why}})
		return
	}
	db.guard(outline)
	db.noteVolatile(st)
	r := &request{statement: st, done: done, limits: s.limitsFor(st)}
	r.autocommit, r.inseparable = s.autocommitOf(st)
	switch {
	case s.held != nil:
		r.part, r.limits, r.result = onlyCommit, s.held.limits, simsql.Answer{Affected: simsql.NoCount}
		s.held = nil
	case r.autocommit == simsql.Held:
		r.part = beforeCommit
	case s.writesAlone(st) && db.dialect == &postgres:
		r.part = beforeCommit // if it committed at once after a wait, nobody could see what the commit before it has left
	}
	s.cancelled = false
	if !ordinary.MatchString(outline) && !controls(outline) || configures.MatchString(outline) || len(db.file.called(st.Text)) > 0 {
		s.configured = true
		// Even DISCARD ALL leaves a custom setting of PostgreSQL defined.
		s.spoilt = s.spoilt || db.dialect != &postgres || !simpleOther.MatchString(outline)
	}
	s.send(r)
}

func controls(outline string) bool {
	return sqltext.Begins.MatchString(outline) || sqltext.Ends.MatchString(outline)
}

func (s *session) send(r *request) {
	db := s.db
	if db.failure != nil {
		return
	}
	r.reply = make(chan simsql.Answer, 1)
	s.request, db.pending = r, append(db.pending, s)
	go func() {
		r.reply <- s.do(context.Background(), r.statement, r.part)
		select {
		case db.arrived <- struct{}{}:
		default:
		}
	}()
	db.proceed(s)
}

// finish hands out the answer that has arrived.
func (s *session) finish() {
	r, db := s.request, s.db
	a, outline := *r.answer, sqltext.Outline(r.statement.Text)
	committed := s.hasCommitted() || s.open && s.changed && a.Err == nil && strings.HasPrefix(outline, "COMMIT")
	s.forget()
	switch {
	case a.Err != nil:
	case r.autocommit == simsql.Held:
		s.held = r
	case r.part == beforeCommit:
		s.send(&request{
			statement: r.statement, part: onlyCommit, autocommit: r.autocommit, inseparable: r.inseparable,
			limits: r.limits, result: a, done: r.done,
		})
		return
	case r.part == onlyCommit:
		a = r.result
	}
	a.Inseparable = r.inseparable // even a statement that fails may have committed something
	if a.Err == nil {
		a.Autocommit = r.autocommit
	}
	switch {
	case db.file.isMistake(r.statement.Text, a.Err):
		a.Err = withPlaceholderHint(r.statement, rejected(a.Err))
	case len(a.Rows) > sqltext.MaxRows:
		a.Err = &simsql.Refusal{Why: simsql.TooManyRows("the answer")}
	case a.Err != nil && state(a.Err) == "" && !db.ok(a.Err):
		return
	}
	db.file.define(r.statement.Text) // even a failed CREATE INDEX CONCURRENTLY leaves its index behind
	s.follow(outline, a.Err)
	// A procedure or a setting can end a transaction unnoticed.
	if !s.open || controls(outline) || s.configured || db.anyStatementShows {
		db.advance(committed)
	}
	if controls(outline) {
		s.began, s.changed = db.version, false
	} else if !onlyReads(outline) && !sqltext.OnlyLocks.MatchString(outline) {
		s.changed = true
	}
	if controls(outline) || strings.HasPrefix(outline, "SET CONSTRAINTS ") {
		s.checksAtOnce = outline == "SET CONSTRAINTS ALL IMMEDIATE"
	}
	r.done(a)
}

// hasCommitted reports whether the answer has arrived of a statement that has committed changes by itself.
func (s *session) hasCommitted() bool {
	a := s.answer
	return a != nil && a.Err == nil && a.Affected != 0 && s.part != beforeCommit && s.writesAlone(s.statement)
}

// advance makes the run read the data again. If a woken statement has committed already, as it does on MySQL,
// the data include its changes. They are then read after its answer, and the state between two commits stays unseen.
func (db *DB) advance(committed bool) {
	if slices.ContainsFunc(db.sessions, func(s *session) bool { return s.configured }) {
		db.tables = nil
	}
	switch {
	case !slices.ContainsFunc(db.pending, (*session).hasCommitted):
		db.version++
	case committed:
		db.note(trace.NewFact("unsure-commits"))
	}
}

// follow keeps track of the session's transaction after a statement. On MySQL it misses what procedures do.
func (s *session) follow(outline string, err error) {
	pg, isPostgres := s.conn.(postgresConn)
	switch {
	case s.held != nil:
		s.open = true
	case isPostgres:
		s.open, s.aborted = pg.TxStatus() != 'I', pg.TxStatus() == 'E'
	case err == nil && sqltext.Begins.MatchString(outline):
		s.open, s.locksTables = true, false
	case strings.HasPrefix(outline, "LOCK "):
		s.open, s.locksTables = false, err == nil
	case strings.HasPrefix(outline, "UNLOCK "):
		s.locksTables = false
	case sqltext.Ends.MatchString(outline), isMySQL(err, mysqlDeadlock, mariaDBConflict):
		s.open = false
	case commitsImplicitly.MatchString(outline) && !temporary.MatchString(outline):
		s.open = false
	}
}

// forget ends the session's request.
func (s *session) forget() {
	s.stopTimers()
	if s.deadline != nil {
		s.deadline()
	}
	s.request = nil
	s.db.pending = slices.DeleteFunc(s.db.pending, func(o *session) bool { return o == s })
}

// interrupt cancels the statement that waits, and takes its answer. The server would let it wait on after
// its connection is closed.
func (s *session) interrupt() {
	db := s.db
	if s.poll() {
		return
	}
	if _, ok := db.run(db.observer, fmt.Sprintf(db.dialect.cancel, s.id)); ok {
		db.cfg.Outside(func() {
			select {
			case a := <-s.reply:
				s.answer = &a
			case <-time.After(answerLimit):
				db.ok(context.DeadlineExceeded)
			}
		})
	}
}

// poll reports whether the answer has arrived.
func (s *session) poll() bool {
	select {
	case a := <-s.reply:
		s.answer = &a
	default:
	}
	return s.answer != nil
}

// release frees the session's locks, and keeps its connection for another session if that would notice no difference.
func (s *session) release() {
	db, reset := s.db, s.db.dialect.reset
	spoilt := s.spoilt || db.file.routines != nil // a trigger can set variables
	if spoilt && db.dialect != &postgres {
		reset = append(slices.Clip(reset), "UNLOCK TABLES")
	}
	if _, ok := db.run(s.link, reset...); ok && !spoilt {
		db.idle = append(db.idle, s.link)
	} else {
		db.server.disconnect(s.link)
	}
	if s.request != nil {
		if s.answer == nil {
			<-s.reply // the closed link ends its goroutine
		}
		s.forget()
	}
	s.open, s.aborted = false, false
	db.sessions = slices.DeleteFunc(db.sessions, func(o *session) bool { return o == s })
}

// Close implements simsql.Session.
func (s *session) Close() {
	db := s.db
	if !slices.Contains(db.sessions, s) {
		return
	}
	why := ""
	if s.request != nil {
		why = simsql.LocksFreed
		s.interrupt()
	}
	if s.open {
		why = simsql.RolledBack
	}
	s.release()
	woken := db.settle(nil)
	db.advance(false) // it may have locked a table against reads
	if why != "" && db.failure == nil {
		db.changed(why, s)
	}
	db.deliver(nil, woken)
}

// State implements simsql.Observed. A server does not say which rows are locked.
func (s *session) State() (out simsql.SessionState) {
	switch {
	case s.request != nil && s.answer == nil:
		out.Wait(trace.NewFact("some-lock"))
		if s.block.kind == advisory {
			out.Wait(simsql.OwnLock(s.db.dialect.store == "mysql"))
		}
		out.Limited = s.limited
		for _, o := range s.db.blockers(s.block) {
			out.For = append(out.For, o)
		}
	case s.aborted:
		out.State = "aborted"
	case s.open:
		out.State = "in transaction"
	}
	return out
}

// View implements simsql.Observed. It always fails, because a query would take the session's snapshot.
func (*session) View(string) ([][]driver.Value, error) { return nil, errors.ErrUnsupported }
