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

// autocommitOf returns what becomes of a statement that is about to be sent, if it succeeds.
func (s *session) autocommitOf(st simsql.Statement) simsql.Autocommit {
	switch {
	case !s.writesAlone(st), s.locksTables: // nobody else can use a locked table before its commit
		return 0
	case strings.HasPrefix(sqltext.Outline(st.Text), "CALL "): // a procedure can commit
		return simsql.Inseparable
	case s.db.file.looksBack && s.db.dialect != &postgres: // the statement that commits would take its place
		return simsql.Inseparable
	case st.Hold:
		return simsql.Held
	}
	return simsql.Committed
}
