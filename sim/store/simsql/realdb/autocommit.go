package realdb

import (
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
)

// writesAlone reports whether a statement may change rows in a transaction of its own. A query may if it can reach
// one of the file's routines.
func (s *session) writesAlone(st simsql.Statement) bool {
	f, outline := &s.db.file, sqltext.Outline(st.Text)
	callsRoutine := strings.HasPrefix(outline, "SELECT ") && (f.wraps || len(f.called(st.Text)) > 0)
	return !s.open && (writes.MatchString(outline) || callsRoutine)
}

// autocommitOf returns what becomes of a statement that is about to be sent, if it succeeds. If its commit cannot be
// held back, it returns [simsql.Answer.Inseparable] instead.
func (s *session) autocommitOf(st simsql.Statement) (_ simsql.Autocommit, inseparable string) {
	const inTransaction = "Put it between BEGIN and COMMIT, if your application can do so too"
	f, outline, onMySQL := &s.db.file, sqltext.Outline(st.Text), s.db.dialect != &postgres
	writes, commits := s.writesAlone(st), s.open && s.changed && strings.HasPrefix(outline, "COMMIT")
	serializable := s.db.cfg.Isolation == "serializable" || f.serializable
	switch {
	case f.constraintTrigger && f.defers && (writes || commits && !s.checksAtOnce):
		return 0, "a deferred trigger can run there. In a transaction, write SET CONSTRAINTS ALL IMMEDIATE before the COMMIT"
	case s.open, s.locksTables: // nobody else can use a locked table before its commit
		return 0, ""
	case !writes && !sqltext.LocksUntilCommit(outline):
		return 0, ""
	case strings.HasPrefix(outline, "CALL "):
		return 0, "a procedure can commit by itself. " + inTransaction
	case onMySQL && f.looksBack:
		return 0, "that would change the answer of ROW_COUNT() or SHOW WARNINGS. " + inTransaction
	case onMySQL && serializable && (f.routines != nil || !writes):
		return 0, "at SERIALIZABLE that would make its plain reads lock. " + inTransaction
	case st.Hold:
		return simsql.Held, ""
	}
	return simsql.Committed, ""
}
