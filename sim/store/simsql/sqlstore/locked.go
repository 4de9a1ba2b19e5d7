package sqlstore

import (
	"regexp"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Patterns for outlines.
var (
	orderBy = regexp.MustCompile(`\bORDER BY (.*?)( LIMIT\b| FOR\b| LOCK\b| \)|$)`)
	// waitsForRows matches a write that can meet existing rows.
	waitsForRows = regexp.MustCompile(`^(UPDATE|DELETE|REPLACE|MERGE|INSERT IGNORE)\b|\bON (CONFLICT|DUPLICATE)\b`)
	neverWaits   = regexp.MustCompile(`\b(NOWAIT|SKIP LOCKED)\b`)
)

// noteLocked adds to the execution of a scenario's own statement that it has locked several rows, if it has.
func noteLocked(e *trace.Event, session Session, op trace.Op, s Statement, a Answer) {
	locked := &trace.RowLocks{Table: op.Target, Rows: a.Locked, Ordered: !a.AnyOrder}
	count := len(a.Locked)
	if _, builtIn := session.(simsql.Transparent); !builtIn {
		outline := sqltext.Outline(s.Text)
		if op.Detail != trace.DetailLocking && !waitsForRows.MatchString(outline) || neverWaits.MatchString(outline) {
			return
		}
		count, locked.Ordered = max(len(a.Rows), int(a.Affected)), false
		if clause := orderBy.FindStringSubmatch(outline); clause != nil {
			locked.Ordered, locked.OrderBy = true, clause[1]
		}
	}
	if count > 1 {
		result := e.Answer()
		result.Locked, e.Result = locked, &result
	}
}
