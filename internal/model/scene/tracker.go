package scene

import (
	"github.com/lockstep-sim/lockstep/internal/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// tracker remembers facts about actors that the world does not keep. All maps are by name.
type tracker struct {
	ownerChanged int // the step of the latest change of an owner, or 0

	sides   map[string]int          // see [Lane.Side]
	queued  map[string]bool         // the client's current attempt has changed a key
	written map[string]*trace.Event // the latest event that changed a key of a store or resource
}

// track sees every event, and the world before it.
func (b *builder) track(e *trace.Event) {
	t := &b.tracker
	if len(b.timeline.OwnerChanges(e.Step)) > 0 {
		t.ownerChanged = e.Step
	}
	for _, c := range e.Changes {
		t.written[c.Store] = e
	}
	switch id := e.Fact.ID(); {
	case e.Kind == trace.KindExec && len(e.Changes) > 0:
		t.queued[e.Peer] = true
	case e.Kind == trace.KindCall:
		delete(t.queued, e.Actor)
	case id == "group-partition":
		for side, group := range e.Fact.Args() {
			for _, name := range names(group) {
				t.sides[name] = side + 1
			}
		}
	case id == "group-heal":
		clear(t.sides)
	}
}

// names returns the items of a list, or the only one.
func names(list trace.Fact) []string {
	if list.ID() == "" {
		return []string{list.String()}
	}
	return slicex.Map(list.Args(), trace.Fact.String)
}
