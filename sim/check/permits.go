package check

import "github.com/lockstep-sim/lockstep/sim/trace"

// atMostPermits counts the holders of a semaphore.
type atMostPermits struct {
	base
	lock    string
	permits int
	last    int
}

func newAtMostPermits(s Setup) Invariant {
	return &atMostPermits{base: base{name: "at-most-permits"}, lock: s.Lock, permits: s.Permits}
}

func (a *atMostPermits) Check(w *trace.World, e *trace.Event) string {
	if len(e.Beliefs) == 0 {
		return ""
	}
	who := w.Believers(a.lock)
	more := len(who) > a.last
	a.last = len(who)
	if len(who) <= a.permits || !more {
		return ""
	}
	return a.because(trace.NewFact("too-many-permits", trace.And(who), a.permits))
}

// noLostPermit watches for clients that wait although fewer than all permits are
// held, for longer than the bound.
type noLostPermit struct {
	base
	grace
	lock    string
	permits int
}

func newNoLostPermit(s Setup) Invariant {
	return &noLostPermit{base: base{name: "no-lost-permit"}, grace: grace{bound: s.Bound}, lock: s.Lock, permits: s.Permits}
}

func (n *noLostPermit) Check(w *trace.World, e *trace.Event) string {
	n.keep(len(readyWaiters(w, n.lock)) > 0 && len(w.Believers(n.lock)) < n.permits, e.At)
	return n.Overdue(w, e.At)
}

func (n *noLostPermit) Overdue(w *trace.World, now int64) string {
	lasted, report := n.overdue(now)
	if !report {
		return ""
	}
	return n.because(trace.NewFact("permit-unused", len(w.Believers(n.lock)), n.permits, n.lock, trace.Instant(lasted)))
}
