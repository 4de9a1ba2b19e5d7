package engine

import (
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// errUpgrade prevents a deadlock of two readers that both want to write.
var errUpgrade = fmt.Errorf("%w: a reader cannot become a writer; release first", lock.ErrInvalid)

// errUndecided is not lock.ErrHeld, because the server may be out of reach.
var errUndecided = errors.New("another call of the same owner is waiting for the server's answer")

// ownerKey names a hold that can be re-entered.
type ownerKey struct{ key, owner string }

// reenter joins the owner's hold, or acquires one. ZooKeeper knows nothing of owners, so
// the same owner in another process is just another contender.
func (t *Ticket) reenter(ctx context.Context) (*lifecycle.Lease, error) {
	for {
		h, l, err := t.join()
		switch {
		case l != nil || err != nil:
			return l, err
		case h.t == t:
			defer h.decided.Set()
			if l, err = h.acquire(ctx); err != nil {
				h.unregister()
			}
			return l, err
		case !t.waits && h.t.watching.Load():
			return nil, lock.ErrHeld
		case !t.waits:
			return nil, errUndecided
		}
		if err := h.decided.Wait(t.Waiting(), clock.NoLimit); err != nil {
			if h.t.watching.Load() {
				t.call.Held()
			}
			return nil, err
		}
	}
}

// join returns a lease on the owner's hold if that is granted. Otherwise it returns
// the hold to wait for, or a new one for t.
func (t *Ticket) join() (*hold, *lifecycle.Lease, error) {
	t.mu.Lock()
	defer t.mu.Unlock()
	k := ownerKey{t.key, t.owner}
	h := t.owned[k]
	switch {
	case h == nil:
		h = &hold{t: t, decided: t.clk.NewEvent()}
		t.owned[k] = h
		return h, nil, nil
	case !h.decided.IsSet():
		return h, nil, nil
	case h.readOnly && t.spec.Kind == Write:
		return nil, nil, errUpgrade
	}
	return h, h.addShare(t), nil
}

// endReentry keeps further calls from joining the hold. The caller holds the engine's mutex.
func (h *hold) endReentry() {
	if k := (ownerKey{h.t.key, h.t.owner}); h.t.owned[k] == h {
		delete(h.t.owned, k)
	}
}
