package engine

import "github.com/lockstep-sim/lockstep/impl/lock"

// Close ends every hold and every wait with lock.ErrClosed, deletes their nodes
// as far as the server can be reached, and waits until nothing runs in the
// background. Closing again does nothing.
func (e *Engine) Close() {
	if e.closed.Swap(true) {
		return
	}
	e.stopEvents()
	for _, h := range e.holds() {
		h.close()
	}
	_ = e.keeper.Close() // no lease is left whose release could fail
}

// close ends all leases of the hold at once, and deletes the node in the background.
func (h *hold) close() {
	first := h.End(lock.ErrClosed)
	h.watchdog.Stop()
	if first {
		h.e.discard(h.t)
	}
}
