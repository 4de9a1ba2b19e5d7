package timeline

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Snapshot is the world after one step, with the relations between its actors.
type Snapshot struct {
	trace.World
	timeline *Timeline
}

// Snapshot rebuilds the world after a step.
func (t *Timeline) Snapshot(step int) Snapshot { return Snapshot{t.Trace.At(step), t} }

// SessionsAt returns a store's sessions in the header order of their clients.
func (s *Snapshot) SessionsAt(store string) []trace.SessionChange {
	list := s.SessionsOf(store)
	slices.SortStableFunc(list, func(a, b trace.SessionChange) int {
		return cmp.Compare(s.timeline.actors[a.Actor], s.timeline.actors[b.Actor])
	})
	return list
}

// WatchersByKey returns the clients that watch each key, in header order.
func (s *Snapshot) WatchersByKey() map[trace.KeyID][]string {
	watchers := map[trace.KeyID][]string{}
	for id := range s.Watches {
		key := trace.KeyID{Store: id.Store, Key: id.Key}
		watchers[key] = append(watchers[key], id.Actor)
	}
	for key, names := range watchers {
		watchers[key] = s.timeline.inOrder(names)
	}
	return watchers
}
