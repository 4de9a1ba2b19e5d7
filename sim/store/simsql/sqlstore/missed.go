package sqlstore

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// noteMissed adds to the execution of a scenario's own query the changes that its answer leaves out.
// It repeats the query on other views of the data, so only a change that would alter the answer counts.
// It also watches the query, for [Node.noteOutdated].
func (n *Node) noteMissed(e *trace.Event, c *conn, op trace.Op, s simsql.Statement, a simsql.Answer) {
	if op.Purpose != trace.PurposeRead || a.Err != nil {
		return
	}
	outline := sqltext.Outline(s.Text)
	if takesOrFreesLock(outline) || strings.Contains(outline, "SKIP LOCKED") {
		return
	}
	n.watch(e, c, s, a)
	result := e.Answer()
	if latest, known := c.session.(simsql.Rereader).Reread(s); known && !sameRows(latest, a) {
		result.Latest = rowsText(latest)
	}
	for _, other := range n.open {
		writer, ok := other.session.(simsql.Transparent)
		if !ok || other == c {
			continue
		}
		if with, without, known := writer.Preview(s); known && !sameRows(with, without) {
			result.Uncommitted = append(result.Uncommitted, other.link.Client().Name())
		}
	}
	if result.Latest != "" || result.Uncommitted != nil {
		e.Result = &result
	}
}

// sameRows reports whether two answers have the same rows, in any order.
func sameRows(a, b simsql.Answer) bool {
	sorted := func(a simsql.Answer) []string { return slices.Sorted(slices.Values(slicex.Map(a.Rows, simsql.Tuple))) }
	return slices.Equal(sorted(a), sorted(b))
}

// rowsText words the answer to a query without the names of its columns, which differ between databases.
func rowsText(a simsql.Answer) string {
	if len(a.Rows) == 0 {
		return "no row"
	}
	return sqltext.Printable(strings.Join(slicex.Map(a.Rows, simsql.Tuple), "; "))
}

// hasSnapshot reports whether a session's transaction is known to have taken its snapshot.
func hasSnapshot(s simsql.Session) bool {
	t, ok := s.(simsql.Transparent)
	return ok && t.HasSnapshot()
}
