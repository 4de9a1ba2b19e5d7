package sqlstore

import (
	"regexp"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Patterns for outlines.
var (
	orderBy = regexp.MustCompile(`\bORDER BY (.*?)( LIMIT\b| FOR\b| LOCK\b| \)|$)`)
	// waitsForRows matches FOR UPDATE, and a write that can meet existing rows.
	waitsForRows = sqltext.NewPattern(`\b(UPDATE|DELETE|REPLACE|MERGE|INSERT IGNORE|ON CONFLICT)\b`)
	neverWaits   = sqltext.NewPattern(`\b(NOWAIT|SKIP LOCKED)\b`)
)

// noteLocked adds to the execution of a scenario's own statement that it has locked several rows, if it has.
func noteLocked(e *trace.Event, session simsql.Session, op trace.Op, s simsql.Statement, a simsql.Answer) {
	locked := &trace.RowLocks{Table: op.Target, Rows: a.Locked, Ordered: !a.AnyOrder}
	count := len(a.Locked)
	if _, builtIn := session.(simsql.Transparent); !builtIn {
		outline := sqltext.Outline(s.Text)
		locked.Shared = !waitsForRows.MatchString(outline)
		if locked.Shared && !sqltext.LocksRows.MatchString(outline) || neverWaits.MatchString(outline) {
			return
		}
		count, locked.Ordered = max(len(a.Rows), int(a.Affected)), false
		if strings.HasPrefix(outline, "WITH ") { // its answer does not count the rows that its parts lock
			count = 2
		}
		if clause := orderBy.FindStringSubmatch(outline); clause != nil {
			locked.Ordered, locked.OrderBy = true, clause[1]
		}
	}
	if count > 1 {
		result := e.Answer()
		result.Locked, e.Result = locked, &result
	}
}
