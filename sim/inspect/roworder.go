package inspect

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// RowOrders finds two statements that can deadlock on a server although no run shows it: a run locks all rows of a
// statement at once, and a server locks them one by one. It collects the runs of one variant, because the statement
// that comes second may find no rows left. The zero value is ready to use.
type RowOrders struct {
	locks map[Statement][]trace.RowLocks
	meet  [][2]Statement // the steps of two clients that were under way together
}

// Statement is an SQL step of a client.
type Statement struct{ Client, Text string }

// Add notes the statements of a run.
func (o *RowOrders) Add(t *trace.Trace) {
	var running []Statement
	ordered := map[string][]string{} // by client with an open transaction: the tables whose rows it has locked in order
	for e := range Events(t) {
		switch locked := e.Answer().Locked; {
		case e.Kind == trace.KindCall:
			running = append(running, Statement{e.Actor, e.Text})
		case e.Kind == trace.KindReturn:
			running = slices.DeleteFunc(running, func(s Statement) bool { return s.Client == e.Actor })
		case e.Kind != trace.KindExec:
		case e.Request().Detail == trace.DetailBegin:
			ordered[e.Peer] = []string{}
		case e.Request().Detail == trace.DetailCommit, e.Request().Detail == trace.DetailRollback:
			delete(ordered, e.Peer)
		case locked == nil:
		case locked.Rows == nil && slices.Contains(ordered[e.Peer], locked.Table): // it has taken its rows beforehand
		default:
			if locked.Ordered && !locked.Shared && ordered[e.Peer] != nil {
				ordered[e.Peer] = append(ordered[e.Peer], locked.Table)
			}
			o.note(slicex.Find(running, func(s Statement) bool { return s.Client == e.Peer }), *locked, running)
		}
	}
}

func (o *RowOrders) note(s Statement, locked trace.RowLocks, running []Statement) {
	if o.locks == nil {
		o.locks = map[Statement][]trace.RowLocks{}
	}
	same := func(known trace.RowLocks) bool {
		return known.Ordered == locked.Ordered && slices.Equal(known.Rows, locked.Rows)
	}
	if !slices.ContainsFunc(o.locks[s], same) {
		o.locks[s] = append(o.locks[s], locked)
	}
	for _, other := range running {
		if pair := [2]Statement{s, other}; other.Client != s.Client && !slices.Contains(o.meet, pair) {
			o.meet = append(o.meet, pair)
		}
	}
}

// Clash returns the first two statements that can run together, and lock the same rows in different or unstated orders.
func (o *RowOrders) Clash() (pair [2]Statement, found bool) {
	for _, pair := range o.meet {
		for _, a := range o.locks[pair[0]] {
			if slices.ContainsFunc(o.locks[pair[1]], func(b trace.RowLocks) bool { return canDeadlock(a, b) }) {
				return pair, true
			}
		}
	}
	return pair, false
}

func canDeadlock(a, b trace.RowLocks) bool {
	ordered := a.Ordered && b.Ordered
	switch {
	case a.Table != b.Table && a.Table != "" && b.Table != "", a.Shared && b.Shared:
		return false
	case a.Rows == nil:
		return !ordered || a.OrderBy != b.OrderBy
	}
	inA := slicex.Filter(a.Rows, func(row string) bool { return slices.Contains(b.Rows, row) })
	inB := slicex.Filter(b.Rows, func(row string) bool { return slices.Contains(a.Rows, row) })
	return len(inA) > 1 && (!ordered || !slices.Equal(inA, inB))
}
