package check

import (
	"slices"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// noHerd reports the end of a grant that wakes several clients, although only one can get
// the lock.
type noHerd struct {
	base
	explained
	lock  string
	woken []string // since the lock last became free
}

func newNoHerd(s Setup) Invariant { return &noHerd{base: base{"no-herd"}, lock: s.Lock} }

func (n *noHerd) Check(_ *trace.World, e *trace.Event) string {
	for _, t := range e.Truths {
		if t.Lock == n.lock {
			n.woken = nil
		}
	}
	if e.Kind != trace.KindReceive || !e.Wake || slices.Contains(n.woken, e.Actor) {
		return ""
	}
	n.woken = append(n.woken, e.Actor)
	if len(n.woken) != 2 {
		return ""
	}
	return n.because(trace.NewFact("herd", trace.And(n.woken), n.lock))
}
