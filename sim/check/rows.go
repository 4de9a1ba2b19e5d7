package check

import (
	"slices"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// noLostUpdate reports a write that was computed from an outdated value. A writer that
// never knew the value overwrites it on purpose.
type noLostUpdate struct {
	base
	written map[string][]*trace.Write // by resource: the accepted writes, oldest first
}

func newNoLostUpdate(b base) Invariant {
	return &noLostUpdate{base: b, written: map[string][]*trace.Write{}}
}

func (n *noLostUpdate) Check(_ *trace.World, e *trace.Event) string {
	w := e.Write
	if w == nil || !w.Accepted {
		return ""
	}
	earlier := n.written[w.Name]
	n.written[w.Name] = append(earlier, w)
	if len(earlier) == 0 || w.From == "" {
		return ""
	}
	before := earlier[len(earlier)-1].Value
	if w.From == before {
		return ""
	}
	return n.because(trace.NewFact("lost-update", e.Peer, w.Name, w.Value, w.From, before))
}

// Undo implements [Undoer].
func (n *noLostUpdate) Undo(e *trace.Event) {
	name := e.Write.Name
	n.written[name] = slices.DeleteFunc(n.written[name], func(w *trace.Write) bool { return w == e.Write })
}

// noDuplicates looks at rows that are shown as TABLE#ID.
type noDuplicates struct{ base }

func newNoDuplicates(b base) Invariant { return &noDuplicates{base: b} }

func (n *noDuplicates) Check(w *trace.World, e *trace.Event) string {
	for _, c := range e.Changes {
		table, _, isRow := strings.Cut(c.Key, "#")
		if !isRow || c.Deleted {
			continue
		}
		for id, k := range w.Keys {
			other, _, _ := strings.Cut(id.Key, "#")
			if id.Store == c.Store && other == table && id.Key != c.Key && k.Value == c.Value {
				return n.because(trace.NewFact("duplicate-row", table, c.Fact.Or(c.Value)))
			}
		}
	}
	return ""
}
