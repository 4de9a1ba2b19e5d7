package check

import (
	"fmt"
	"strings"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// noForgottenWaiter watches for clients that wait for a lock which is free: the
// event that should have woken them has passed them by.
type noForgottenWaiter struct {
	base
	grace   // since the lock was free first while somebody waited
	lock    string
	waiting []string // who does
}

func newNoForgottenWaiter(s Setup) Invariant {
	return &noForgottenWaiter{base: base{"no-forgotten-waiter"}, grace: grace{bound: s.Bound}, lock: s.Lock}
}

func (n *noForgottenWaiter) Check(w *trace.World, e *trace.Event) string {
	reason := n.report(n.overdue(e.At)) // before e ends the wait
	n.waiting = n.waiters(w)
	n.keep(len(n.waiting) > 0 && available(w, n.lock), e.At)
	return reason
}

// available reports whether nobody has the lock, not even a share of it, and
// enough servers are up to grant it.
func available(w *trace.World, lock string) bool {
	t := w.Tally(lock)
	taken := w.Truth[lock].Owner != "" || len(t.Owners) > 0 || t.Count > 0
	return !taken && (t.Down == 0 || t.Of-t.Down >= t.Quorum())
}

// Finish reports the clients that still wait. In a run that has come to rest they
// wait for ever, so the bound does not matter.
func (n *noForgottenWaiter) Finish(w *trace.World, orderly bool) string {
	if orderly {
		n.bound = 0
	}
	return n.report(n.overdue(w.At))
}

func (n *noForgottenWaiter) report(lasted int64, report bool) string {
	if !report {
		return ""
	}
	return fmt.Sprintf("%s has been free for %s, and nobody has told %s",
		n.lock, trace.Instant(lasted), strings.Join(n.waiting, " and "))
}

// waiters are the clients that are in the middle of asking for the lock.
func (n *noForgottenWaiter) waiters(w *trace.World) []string {
	var out []string
	for i := range w.Actors {
		a := &w.Actors[i]
		if a.State != trace.StatePaused && !a.Gone() && a.Asks == n.lock {
			out = append(out, a.Name)
		}
	}
	return out
}

// waitsFor is the lock that a client asks for and waits for, or empty.
func waitsFor(w *trace.World, client string) string {
	a, ok := w.Actor(client)
	if !ok || a.Gone() {
		return ""
	}
	return a.Asks
}
