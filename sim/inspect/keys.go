package inspect

import (
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Key is a lock that a client takes at a step.
type Key struct {
	Client, Name string
	Step         int
}

// differentKeys returns the first two locks that two clients hold at once up to a step, if no lock is taken by both.
func differentKeys(t *trace.Trace, step int) (pair []Key) {
	var held, all []Key
	for e := range Between(t, 1, step) {
		for _, k := range keysTaken(e) {
			if slices.ContainsFunc(all, func(o Key) bool { return o.Client != k.Client && o.Name == k.Name }) {
				return nil
			}
			if i := slices.IndexFunc(held, func(o Key) bool { return o.Client != k.Client }); i >= 0 && pair == nil {
				pair = []Key{held[i], k}
			}
			held, all = append(held, k), append(all, k)
		}
		held = slices.DeleteFunc(held, func(k Key) bool { return mayEnd(t.Event(k.Step), e) })
	}
	asks := func(e *trace.Event) bool { // a client that only waits for the other's lock has not taken it
		return e.Asks != nil && slices.ContainsFunc(all, func(k Key) bool { return k.Name == *e.Asks && k.Client != e.Actor })
	}
	if Last(t, step, asks) != nil {
		return nil
	}
	return pair
}

func keysTaken(e *trace.Event) (keys []Key) {
	for _, b := range e.Beliefs {
		if b.Holds {
			keys = append(keys, Key{b.Actor, b.Lock, e.Step})
		}
	}
	if Locks(e) && !Refuses(e) && SessionLock(e) != "" {
		keys = append(keys, Key{e.Peer, SessionLock(e), e.Step})
	}
	return keys
}

// mayEnd reports whether an event can end the lock that an earlier one has taken.
func mayEnd(taken, e *trace.Event) bool {
	client := Client(taken)
	detail := e.Request().Detail
	endsTransaction := Executes(e, client) && (detail == trace.DetailCommit || detail == trace.DetailRollback)
	return EndsBelief(e, client) || Client(e) == client && Unlocks(e) || LocksSession(taken) && endsTransaction
}
