package sqlstore

import (
	"database/sql/driver"
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
	"github.com/lockstep-sim/lockstep/sim/store/simsql/sqltext"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// maxWatched limits the queries that a commit repeats, so that a run with many clients stays fast.
const maxWatched = 40

// watchedQuery is a scenario's own query that has been answered.
type watchedQuery struct {
	simsql.Statement
	msg       int
	client    string
	committed simsql.Answer // what the committed data give
	// candidates is what they give without LIMIT. It is nil for a query without one, and on the built-in database,
	// which refuses to pick rows that the data do not determine.
	candidates *simsql.Answer
}

// watch remembers the query that e executes, with its answer. A real server repeats queries only on a tape.
func (n *Node) watch(e *trace.Event, c *conn, s simsql.Statement, answer simsql.Answer) {
	if _, repeats := n.engine.(simsql.Repeater); !repeats {
		return
	}
	db := n.engine.(simsql.Database)
	q := watchedQuery{Statement: s, msg: e.Msg, client: e.Peer, committed: db.Query(s)}
	if q.committed.Err != nil {
		return
	}
	_, builtIn := c.session.(simsql.Transparent)
	if whole, limited := simsql.WithoutLimits(s); limited && !builtIn {
		q.candidates = new(db.Query(whole))
		picksOthers := !sameRows(q.committed, answer) && !sameRows(q.committed, *q.candidates)
		if q.candidates.Err != nil || picksOthers {
			return
		}
	}
	n.watched = append(n.watched, q)
	n.watched = n.watched[max(len(n.watched)-maxWatched, 0):]
}

// noteOutdated adds to an execution that commits rows the queries of other clients whose answers it changes.
func (n *Node) noteOutdated(e *trace.Event) {
	if !slices.ContainsFunc(e.Changes, func(c trace.KeyChange) bool { return c.Use == trace.ObjectData }) {
		return
	}
	for i := range n.watched {
		q := &n.watched[i]
		changed := q.update(n.engine.(simsql.Database))
		if changed && q.client != e.Peer {
			e.Outdates = append(e.Outdates, trace.Outdated{Msg: q.msg, Now: rowsText(q.committed)})
		}
	}
}

// update asks the query again, and reports whether a change of the data has given it another answer. With LIMIT, another
// answer is not enough: PostgreSQL moves a row on each UPDATE, and then picks a different one of the same candidates.
func (q *watchedQuery) update(db simsql.Database) bool {
	now := db.Query(q.Statement)
	if now.Err != nil {
		return false
	}
	changed := !sameRows(now, q.committed)
	if q.candidates != nil {
		whole, _ := simsql.WithoutLimits(q.Statement)
		before, after := *q.candidates, db.Query(whole)
		if after.Err != nil {
			return false
		}
		q.candidates = &after
		resized := len(now.Rows) != len(q.committed.Rows) && !sameRows(before, after)
		lost := hasRowOnlyIn(q.committed, before, after)
		outranked := strings.Contains(sqltext.Outline(q.Text), " ORDER BY ") && hasRowOnlyIn(now, after, before)
		changed = changed && (resized || lost || outranked)
	}
	if changed {
		q.committed = now
	}
	return changed
}

// hasRowOnlyIn reports whether a has a row that is in one answer, but not in the other.
func hasRowOnlyIn(a, one, other simsql.Answer) bool {
	for _, row := range a.Rows {
		same := func(r []driver.Value) bool { return simsql.Tuple(r) == simsql.Tuple(row) }
		if slices.ContainsFunc(one.Rows, same) && !slices.ContainsFunc(other.Rows, same) {
			return true
		}
	}
	return false
}
