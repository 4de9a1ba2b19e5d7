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
	en        *Engine
	session   *session
	contender Contender
	version   KeyVersion       // as it was read, then as it was granted
	lease     *lifecycle.Lease // nil before the grant; written under Engine.mu
}

// newHold takes over one use of s.
func (en *Engine) newHold(s *session, v KeyVersion, c Contender) *hold {
	h := &hold{en: en, session: s, contender: c, version: v}
	en.mu.Lock()
	defer en.mu.Unlock()
	s.holds = append(s.holds, h)
	return h
}

// trackKey adds the key to those that renewals check.
func (h *hold) trackKey() {
	h.en.mu.Lock()
	defer h.en.mu.Unlock()
	s := h.session
	s.keys[h.version.Key] = h.contender.Flags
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
		h.en.destroyEnded(ctx)
		return h.notHeld()
	}
	if h.en.retiredWith(h.session, 1) {
		// Even if the release fails, the session must expire.
		h.session.watchdog.Stop()
	}
	return h.free(ctx)
}

// Renew implements lifecycle.Hold. It renews the session, and with it all its
// leases, and checks that the key still belongs to this one.
func (h *hold) Renew(ctx context.Context) (time.Time, error) {
	if h.lease.Err() != nil {
		return time.Time{}, h.notHeld()
	}
	ctx, cancel := h.en.withTimeout(ctx, h.session.ttl)
	defer cancel()
	if err := h.en.renew(ctx, h.session); err != nil {
		return time.Time{}, err
	}
	e, err := h.read(ctx)
	if err != nil || h.contender.holds(e) {
		return time.Time{}, err
	}
	if h.lease.End(errKeyGone) {
		h.leave(ctx)
	}
	return time.Time{}, h.notHeld()
}

func (h *hold) notHeld() error { return fmt.Errorf("%w: %w", lock.ErrNotHeld, h.lease.Err()) }
