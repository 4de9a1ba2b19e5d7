package sqlstore

import (
	"slices"

	"github.com/lockstep-sim/lockstep/sim/store/simsql"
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
}

// watch remembers the query that e executes. A real server repeats queries only on a tape.
func (n *Node) watch(e *trace.Event, s simsql.Statement) {
	if _, repeats := n.engine.(simsql.Repeater); !repeats {
		return
	}
	if a := n.engine.(simsql.Database).Query(s); a.Err == nil {
		n.watched = append(n.watched, watchedQuery{s, e.Msg, e.Peer, a})
		n.watched = n.watched[max(len(n.watched)-maxWatched, 0):]
	}
}

// noteOutdated adds to an execution that commits rows the queries of other clients whose answers it changes.
func (n *Node) noteOutdated(e *trace.Event) {
	if !slices.ContainsFunc(e.Changes, func(c trace.KeyChange) bool { return c.Use == trace.ObjectData }) {
		return
	}
	for i := range n.watched {
		q := &n.watched[i]
		now := n.engine.(simsql.Database).Query(q.Statement)
		if now.Err != nil || sameRows(now, q.committed) {
			continue
		}
		q.committed = now
		if q.client != e.Peer {
			e.Outdates = append(e.Outdates, trace.Outdated{Msg: q.msg, Now: rowsText(now)})
		}
	}
}
