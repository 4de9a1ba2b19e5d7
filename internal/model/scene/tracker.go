package scene

import (
	"slices"

	"github.com/lockstep-sim/lockstep/internal/base/i18n"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// tracker remembers facts about actors that the world does not keep. All maps are by name.
type tracker struct {
	woken   map[string]bool // in this instant
	blocked map[string]bool // inside a database, at this step
	sides   map[string]int  // see [Lane.Side]
	modes   map[string]i18n.Text
	queued  map[string]bool         // the client's current attempt has changed a key
	results map[string]*trace.Event // the end of the client's latest action that was not skipped
	written map[string]*trace.Event // the latest event that changed a key of a store or resource
	tokens  *bool                   // cache of usesTokens
}

var modeNames = map[string]i18n.Text{"read": i18n.New("read", "读"), "write": i18n.New("write", "写")}

// track sees every event, and the world before it.
func (b *builder) track(e *trace.Event) {
	t := &b.tracker
	if t.sides == nil {
		*t = tracker{
			woken: map[string]bool{}, sides: map[string]int{}, modes: map[string]i18n.Text{},
			queued: map[string]bool{}, results: map[string]*trace.Event{}, written: map[string]*trace.Event{},
		}
	}
	if e.At != b.world.At {
		clear(t.woken)
	}
	for _, c := range e.Changes {
		t.written[c.Store] = e
	}
	switch id := e.Fact.ID(); {
	case e.Kind == trace.KindReceive && e.Wake:
		t.woken[e.Actor] = true
	case e.Kind == trace.KindExec && len(e.Changes) > 0:
		t.queued[e.Peer] = true
	case e.Kind == trace.KindCall:
		delete(t.queued, e.Actor)
	case e.Kind == trace.KindReturn && e.Outcome != "skipped":
		t.results[e.Actor] = e
		for _, word := range slices.Concat(e.Act().Flags, e.Act().Args) {
			if mode, ok := modeNames[word]; ok && e.Outcome == "ok" && e.Act().Verb != "release" {
				t.modes[e.Actor] = mode
			}
		}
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
func names(list trace.Fact) (items []string) {
	if list.ID() == "" {
		return []string{list.String()}
	}
	for _, item := range list.Args() {
		items = append(items, item.String())
	}
	return items
}

// mode returns the mode in which a client holds its lock, if it asked for one.
func (b *builder) mode(a *trace.ActorView) i18n.Text {
	switch {
	case len(a.Beliefs) == 0 || b.tracker.modes[a.Name].IsZero():
		return i18n.Text{}
	case slices.ContainsFunc(a.Beliefs, func(o trace.Belief) bool { return !o.Shared }):
		return modeNames["write"]
	}
	return modeNames["read"]
}
