package scene

import "github.com/lockstep-sim/lockstep/internal/model/timeline"

// storage says where a run's locks are kept.
type storage uint8

const (
	byOwner   storage = iota // a store names the owners
	byCount                  // a store only counts them
	inClients                // each client has a mutex of its own
	unseen                   // the record does not say
)

func storageOf(tl *timeline.Timeline) storage {
	var counted, believed bool
	for event := 1; event <= tl.Len(); event++ {
		e := tl.Trace.Event(event)
		for _, h := range e.Holdings {
			if len(h.Owners) > 0 {
				return byOwner
			}
			counted = counted || h.Count > 0
		}
		believed = believed || len(e.Beliefs) > 0
	}
	switch {
	case counted:
		return byCount
	case !believed:
		return byOwner
	case tl.Counts(tl.Len()).Requests == 0:
		return inClients
	}
	return unseen
}
