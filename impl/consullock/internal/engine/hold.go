package engine

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// hold is one use of a session for one key, from the request to the release. It
// implements lifecycle.Hold.
type hold struct {
	en      *Engine
	session *session
	claim   Claim
	place   Place            // the key as it was seen, then as it was granted
	lease   *lifecycle.Lease // nil before the grant; written under Engine.mu
}

// newHold takes over one use of s.
func (en *Engine) newHold(s *session, p Place, cl Claim) *hold {
	h := &hold{en: en, session: s, claim: cl, place: p}
	en.mu.Lock()
	defer en.mu.Unlock()
	s.holds = append(s.holds, h)
	return h
}

// remember adds the key to those that renewals check.
func (h *hold) remember() {
	h.en.mu.Lock()
	defer h.en.mu.Unlock()
	s := h.session
	s.keys[h.place.Key] = h.claim.Flags
	s.retired = s.retired || len(s.keys) >= maxKeys
}

// attach makes l end with the session. It reports false if the session has ended
// or the engine is closed.
func (h *hold) attach(l *lifecycle.Lease) bool {
	h.en.mu.Lock()
	defer h.en.mu.Unlock()
	if h.en.closed.Load() || !h.session.alive(h.en.clk.Now()) {
		return false
	}
	h.lease = l
	return true
}

// detach gives up the use of the session. Calling it again does nothing.
func (h *hold) detach() {
	h.en.mu.Lock()
	defer h.en.mu.Unlock()
	s := h.session
	if i := slices.Index(s.holds, h); i >= 0 {
		s.holds = slices.Delete(s.holds, i, i+1)
		s.users--
	}
}

// leave detaches h, and destroys a retired session that has no other user.
func (h *hold) leave(ctx context.Context) {
	h.detach()
	h.en.endIfUnused(ctx, h.session)
}

// Deadline returns the deadline of the session.
func (h *hold) Deadline() time.Time { return h.session.grant.Deadline() }

// Release implements lifecycle.Hold. After a failure the key is freed by the next
// renewal of the session, or with its end.
func (h *hold) Release(ctx context.Context, lost bool) error {
	defer h.leave(ctx)
	if lost {
		h.en.bury(ctx)
		return h.ended()
	}
	if h.en.endsWith(h.session, 1) {
		// Whatever becomes of the request, nothing may keep the session alive.
		h.session.dog.Stop()
	}
	return h.giveBack(ctx)
}

// Renew implements lifecycle.Hold. It renews the session, and with it all its
// leases, and checks that the key still belongs to this one.
func (h *hold) Renew(ctx context.Context) (time.Time, error) {
	if h.lease.Err() != nil {
		return time.Time{}, h.ended()
	}
	ctx, cancel := h.en.limited(ctx, h.session.ttl)
	defer cancel()
	if err := h.en.renew(ctx, h.session); err != nil {
		return time.Time{}, err
	}
	e, err := h.read(ctx)
	if err != nil || h.claim.holds(e) {
		return time.Time{}, err
	}
	if h.lease.End(errKeyGone) {
		h.leave(ctx)
	}
	return time.Time{}, h.ended()
}

func (h *hold) ended() error { return fmt.Errorf("%w: %w", lock.ErrNotHeld, h.lease.Err()) }
