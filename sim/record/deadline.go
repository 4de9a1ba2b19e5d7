package record

import "github.com/lockstep-sim/lockstep/sim/trace"

type deadlineID struct {
	store, name string
	object      trace.Object
}

// deadlines holds the deadlines of a run's stores.
type deadlines struct {
	latest  map[deadlineID]deadline
	pending []trace.Deadline // not yet recorded
}

type deadline struct {
	until int64
	index int // in pending, unless it has been recorded
}

// SetDeadline notes a store's deadline as of this instant. If it has changed, the next event
// carries it.
func (r *Recorder) SetDeadline(d trace.Deadline) {
	all, id := &r.deadlines, idOf(d)
	old := all.latest[id]
	if old.until == d.Until {
		return
	}
	d.Since = int64(r.k.Now())
	if old.index < len(all.pending) && idOf(all.pending[old.index]) == id {
		all.pending[old.index] = d
	} else {
		old.index, all.pending = len(all.pending), append(all.pending, d)
	}
	if all.latest == nil {
		all.latest = map[deadlineID]deadline{}
	}
	all.latest[id] = deadline{d.Until, old.index}
}

func idOf(d trace.Deadline) deadlineID { return deadlineID{d.Store, d.Name, d.Object} }
