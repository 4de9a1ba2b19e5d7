package scene

import (
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/internal/model/timeline"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

const (
	maxClients   = 12 // more make a crowd
	maxAffected  = 4  // the first holder, and clients that suffer a fault, are wrong or belong to no group
	firstWaiters = 2
	crowdSamples = 50 // steps that a crowd gets over a whole run, besides those that matter
)

// soloists returns the clients that keep a lane of their own.
func (b *builder) soloists(clients []string) map[string]bool {
	named := map[string]bool{}
	add := func(name string, limit int) {
		if len(named) < limit && slices.Contains(clients, name) {
			named[name] = true
		}
	}
	limit := maxClients
	if len(clients) > maxClients {
		held := false
		for event := 1; event <= b.line.Len(); event++ {
			e := b.line.Trace.Event(event)
			granted := timeline.Granted(e, e.Actor)
			if granted && !held || e.Kind == trace.KindFault {
				add(e.Actor, maxAffected)
			}
			held = held || granted
			for _, actor := range b.line.Partings(event) {
				add(b.line.Header.Actors[actor].Name, maxAffected)
			}
		}
		for _, name := range clients {
			if strings.TrimRight(name, "0123456789") == name { // members of a group are numbered
				add(name, maxAffected)
			}
		}
		limit = len(named) + firstWaiters
	}
	for _, name := range clients {
		add(name, limit)
	}
	return named
}

func (b *builder) inCrowd(name string) bool { return b.crowd != None && b.laneOf(name) == b.crowd }

// kept returns the events that become steps. Of a crowd's events it keeps the told ones,
// changes of owner, and the last of an instant that wakes clients, borders on a pause, or
// is due as a sample.
func (b *builder) kept(told map[int]bool) map[int]bool {
	const pause = int64(20 * time.Millisecond)
	kept := map[int]bool{}
	last, notable := 0, false
	for event, n := 1, b.line.Len(); event <= n; event++ {
		e := b.line.Trace.Event(event)
		gap := b.line.GapBefore(event + 1)
		notable = notable || e.Wake || b.line.GapBefore(event) >= pause
		sample := gap >= pause || gap > 0 && (notable || event-last > n/crowdSamples)
		solo := !b.inCrowd(e.Actor) && !b.inCrowd(e.Peer)
		if solo || sample || told[event] || event == n || len(b.line.OwnerChanges(event)) > 0 {
			kept[event], last, notable = true, event, false
		}
	}
	return kept
}
