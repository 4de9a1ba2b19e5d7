package engine

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// errShortened ends a hold whose deadline counts on a timeout that no longer applies.
var errShortened = fmt.Errorf("%w: a server has shortened the session timeout", lock.ErrLost)

// hold is a node whose turn has come, with one share for each lease of its owner.
// It ends with the last share or with the node.
type hold struct {
	*lock.Grant
	e        *Engine
	t        *Ticket
	watchdog *lock.Watchdog
	decided  clock.Event // the owner's first call has an outcome; nil without an owner

	// Guarded by the engine's mutex.
	shares []*share
	shared bool // its node lets readers pass
}

// begin starts the hold and returns its first lease.
func (h *hold) begin() (*Lease, error) {
	e, t := h.e, h.t
	t.began = e.clk.Now()
	info := t.grantInfo()
	info.Deadline = e.deadline(t, t.contact)
	h.Grant, h.shared = lock.NewGrant(e.clk, info), t.kind == Read
	l := h.add(t)
	t.call, t.patient = nil, false // later requests are not the call's
	h.keep()
	open := h.enlist()
	h.OnEnd(h.ended)
	switch {
	case !open:
		h.close()
		return nil, lock.ErrClosed
	case e.conn.Session().ID != t.session.ID:
		h.End(lock.ErrSessionExpired) // the news came before the engine knew the hold
	case e.conn.Session().Timeout < t.session.Timeout:
		h.End(errShortened)
	}
	return l, nil
}

// enlist makes the hold known to the engine, and reports whether that is open.
func (h *hold) enlist() bool {
	h.e.mu.Lock()
	defer h.e.mu.Unlock()
	h.e.live[h] = struct{}{}
	return !h.e.closed.Load()
}

// add returns a new lease for t's call. Once the hold has begun, the caller must
// hold the engine's mutex.
func (h *hold) add(t *Ticket) *Lease {
	s := &share{hold: h, kind: t.kind}
	s.lease = t.call.Start(h.t.grantInfo(), s)
	h.shares = append(h.shares, s)
	return s.lease
}

// keep renews the hold every third of the session timeout, and twice as often on
// an ensemble, where each renewal gains less time.
func (h *hold) keep() {
	every := h.t.session.Timeout / 3
	if h.t.session.Ensemble() {
		every /= 2
	}
	h.watchdog = lock.StartWatchdog(h.e.clk, h.Grant, lock.Renewal{
		From: h.t.contact, Every: every, Timeout: h.e.requestTimeout(), Renew: h.renewAndReport,
	})
}

func (h *hold) renewAndReport(ctx context.Context) (time.Time, error) {
	sent := h.e.clk.Now()
	deadline, err := h.renew(ctx)
	h.e.mu.Lock()
	shares := slices.Clone(h.shares)
	h.e.mu.Unlock()
	for _, s := range shares {
		lifecycle.Renewed(s.lease, sent, err)
	}
	return deadline, err
}

// renew checks session and node, and returns the new deadline. The client's pings
// prove nothing, because a server that is cut off from the others still answers
// pings and reads. A sync goes to the leader.
func (h *hold) renew(ctx context.Context) (time.Time, error) {
	e, t := h.e, h.t
	sent := e.clk.Now()
	if e.conn.Session().ID != t.session.ID {
		return sent, lock.ErrSessionExpired
	}
	if err := e.conn.Sync(ctx, t.path()); err != nil {
		return sent, err
	}
	n, err := e.conn.Get(ctx, t.path())
	if errors.Is(err, zkconn.ErrNoNode) || err == nil && n.Owner != t.session.ID {
		return sent, fmt.Errorf("%w: its node is gone", lock.ErrNotHeld)
	}
	return e.deadline(t, sent), err
}

// ended ends the leases with the hold. The node of a lost hold may still exist, and
// would keep everybody waiting for as long as the session lives.
func (h *hold) ended() {
	reason := h.Err()
	for _, s := range h.forget() {
		s.lease.End(reason)
	}
	if errors.Is(reason, lock.ErrLost) {
		h.e.discard(h.t)
	}
}

// forget takes the hold out of the engine and returns its shares.
func (h *hold) forget() (shares []*share) {
	h.e.mu.Lock()
	defer h.e.mu.Unlock()
	delete(h.e.live, h)
	h.disown()
	shares, h.shares = h.shares, nil
	return shares
}

// holds returns the live holds, oldest first.
func (e *Engine) holds() []*hold {
	e.mu.Lock()
	defer e.mu.Unlock()
	return slices.SortedFunc(maps.Keys(e.live), func(a, b *hold) int { return cmp.Compare(a.t.czxid, b.t.czxid) })
}

// sessionEnded ends the holds of a session that has expired or was shortened.
func (e *Engine) sessionEnded(id int64) {
	reason := lock.ErrSessionExpired
	if e.conn.Session().ID == id {
		reason = errShortened
	}
	for _, h := range e.holds() {
		if h.t.session.ID == id {
			h.End(reason)
		}
	}
}
