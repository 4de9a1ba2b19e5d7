package engine

import (
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// errUpgrade: two readers who both want to write would wait for each other.
var errUpgrade = fmt.Errorf("%w: a reader cannot become a writer; release first", lock.ErrInvalid)

// errUndecided is not lock.ErrHeld, because the server may be out of reach.
var errUndecided = errors.New("another call of the same owner is waiting for the server's answer")

// ownerKey names a hold that can be re-entered.
type ownerKey struct{ key, owner string }

// reenter joins the owner's hold, or makes one. ZooKeeper knows nothing of owners:
// the same owner in another process is somebody else.
func (e *Engine) reenter(ctx context.Context, t *Ticket) (*Lease, error) {
	for {
		h, l, err := e.join(t)
		switch {
		case l != nil || err != nil:
			return l, err
		case h.t == t:
			return e.enterOwned(ctx, h)
		case !t.patient && h.t.behind.Load():
			return nil, lock.ErrHeld
		case !t.patient:
			return nil, errUndecided
		}
		if err := h.decided.Wait(t.Waiting(), clock.NoLimit); err != nil {
			if h.t.behind.Load() {
				t.call.Held()
			}
			return nil, err
		}
	}
}

// join returns a lease on the owner's hold if that has begun. Otherwise it returns
// the hold to wait for, or a new one for t.
func (e *Engine) join(t *Ticket) (*hold, *Lease, error) {
	e.mu.Lock()
	defer e.mu.Unlock()
	k := ownerKey{t.key, t.owner}
	h := e.owned[k]
	switch {
	case h == nil:
		h = &hold{e: e, t: t, decided: e.clk.NewEvent()}
		e.owned[k] = h
		return h, nil, nil
	case !h.decided.IsSet():
		return h, nil, nil
	case h.shared && t.kind == Write:
		return nil, nil, errUpgrade
	}
	return h, h.add(t), nil
}

func (e *Engine) enterOwned(ctx context.Context, h *hold) (*Lease, error) {
	defer h.decided.Set()
	l, err := e.enter(ctx, h)
	if err != nil {
		h.forget()
	}
	return l, err
}

// disown ends re-entry into the hold. The caller holds the engine's mutex.
func (h *hold) disown() {
	if k := (ownerKey{h.t.key, h.t.owner}); h.e.owned[k] == h {
		delete(h.e.owned, k)
	}
}
