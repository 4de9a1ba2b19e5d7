package timeline

import (
	"cmp"
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Snapshot is the world after one step, with the relations between its actors.
type Snapshot struct {
	trace.World
	line *Timeline
}

// Snapshot rebuilds the world after a step.
func (t *Timeline) Snapshot(step int) Snapshot { return Snapshot{t.Trace.At(step), t} }

// Releasing reports whether an actor is in the middle of a release.
func (s *Snapshot) Releasing(actor int) bool { return s.Actors[actor].Performs("release") }

// SessionsAt returns a store's sessions in the header order of their clients.
func (s *Snapshot) SessionsAt(store string) []trace.SessionChange {
	list := s.SessionsOf(store)
	slices.SortStableFunc(list, func(a, b trace.SessionChange) int {
		return cmp.Compare(s.line.actors[a.Actor], s.line.actors[b.Actor])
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
		watchers[key] = s.line.inOrder(names)
	}
	return watchers
}

// Wait describes a blocked client.
type Wait struct {
	Actor string
	What  string     // a lock, or a row or gap as the store names it
	For   []string   // the lock's owners, or the sessions that the store names as blockers
	Store string     // the store in which its session is blocked; empty for a lock
	Fact  trace.Fact // the source of What, if that contains words
}

// Waits returns who waits for whom: first the sessions blocked inside each store, then
// the other clients that are asking for a lock they do not own, both in header order.
func (s *Snapshot) Waits() []Wait {
	var waits []Wait
	blocked := map[string]bool{}
	for i := range s.Actors {
		for _, c := range s.SessionsAt(s.Actors[i].Name) {
			if c.Waits != "" {
				waits = append(waits, Wait{c.Actor, c.Waits, c.For, c.Store, c.WaitFact})
				blocked[c.Actor] = true
			}
		}
	}
	for i := range s.Actors {
		a := &s.Actors[i]
		if a.Asks == "" || a.Gone() || blocked[a.Name] {
			continue
		}
		if owners := s.Tally(a.Asks).Owners; !slices.Contains(owners, a.Name) {
			waits = append(waits, Wait{Actor: a.Name, What: a.Asks, For: owners})
		}
	}
	return waits
}
