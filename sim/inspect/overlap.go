package inspect

import "github.com/lockstep-sim/lockstep/sim/trace"

// Overlap is a statement that a client has sent between another client's write outside a transaction and its commit.
type Overlap struct {
	Write *trace.Event // its execution
	Sent  *trace.Event
}

// overlapBefore returns the first of the closest overlaps up to a step, or nil.
func overlapBefore(t *trace.Trace, step int) (found *Overlap) {
	for write := range Between(t, 1, step) {
		if !write.Answer().Held {
			continue
		}
		for e := range Between(t, write.Step, step) {
			if e.Kind != trace.KindSend || e.Peer != write.Actor {
				continue
			}
			if e.Actor == write.Peer { // the commit
				break
			}
			if o := (&Overlap{write, e}); found == nil || o.closeness() > found.closeness() {
				found = o
			}
		}
	}
	return found
}

// closeness is greater for an overlap that is more likely to matter. A plain read would get the same answer before
// the write.
func (o *Overlap) closeness() int {
	sent := o.Sent.Request()
	switch {
	case sent.Purpose == trace.PurposeTransaction, sent.Purpose == trace.PurposeRead && sent.Detail != trace.DetailLocking:
		return 0
	case sent.HeldFor != "":
		return 3
	case sent.Target == o.Write.Request().Target:
		return 2
	}
	return 1
}
