package engine

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// Lease is the type of the engine's leases.
type Lease = lifecycle.Lease

// share is one lease's part in a hold. It implements lifecycle.Hold.
type share struct {
	hold  *hold
	kind  Kind
	lease *Lease
}

// Deadline returns the deadline of the hold.
func (s *share) Deadline() time.Time { return s.hold.Deadline() }

// Renew implements lifecycle.Hold.
func (s *share) Renew(ctx context.Context) (time.Time, error) {
	h := s.hold
	if h.Err() != nil {
		return time.Time{}, lock.ErrNotHeld
	}
	deadline, err := once(ctx, h.e, h.renew)
	switch {
	case errors.Is(err, lock.ErrSessionExpired):
		h.End(lock.ErrSessionExpired)
	case errors.Is(err, lock.ErrNotHeld):
		h.End(lock.ErrLost)
	case err == nil && !h.Extend(deadline):
		err = lock.ErrNotHeld
	}
	return time.Time{}, err
}

// Release implements lifecycle.Hold. The last share deletes the node.
func (s *share) Release(ctx context.Context, lost bool) error {
	h := s.hold
	if lost {
		h.End(lock.ErrLost) // after a pause the release can come before the hold's timer
	}
	last, downgrade, ok := h.leave(s)
	switch {
	case !ok:
		return lock.ErrNotHeld
	case last:
		return h.release(ctx)
	case downgrade:
		return h.e.letPass(ctx, h.t)
	}
	return nil
}

// leave takes a share out of its hold. It reports whether that was the last share,
// or the last one for writing. ok is false if the hold has ended.
func (h *hold) leave(s *share) (last, downgrade, ok bool) {
	h.e.mu.Lock()
	defer h.e.mu.Unlock()
	i := slices.Index(h.shares, s)
	if i < 0 {
		return false, false, false
	}
	if h.shares = slices.Delete(h.shares, i, i+1); len(h.shares) == 0 {
		h.disown()
		return true, false, true
	}
	downgrade = !h.shared && !slices.ContainsFunc(h.shares, func(s *share) bool { return s.kind != Read })
	h.shared = h.shared || downgrade
	return false, downgrade, true
}

// release stops the renewal, ends the hold and deletes its node.
func (h *hold) release(ctx context.Context) error {
	h.watchdog.Stop()
	if !h.End(lock.ErrReleased) {
		return lock.ErrNotHeld
	}
	return h.e.remove(ctx, h.t)
}

// remove deletes the node of a hold that was valid until now. That it is not
// there means that the hold was lost unnoticed, unless an earlier request of the
// same release has deleted it and its answer was lost.
func (e *Engine) remove(ctx context.Context, t *Ticket) error {
	ctx, cancel := e.clk.WithTimeout(ctx, e.requestTimeout())
	defer cancel()
	for first := true; ; first = false {
		if e.conn.Session().ID != t.session.ID {
			return lock.ErrNotHeld
		}
		err := e.conn.Delete(ctx, t.path())
		switch {
		case err == nil:
			e.renewCounter(ctx, t)
			return nil
		case errors.Is(err, zkconn.ErrNoNode) && first, errors.Is(err, zkconn.ErrSessionExpired):
			return lock.ErrNotHeld
		case errors.Is(err, zkconn.ErrNoNode):
			return nil
		case answered(err):
			return err
		}
		if ctx.Err() != nil || over(err) || e.clk.Sleep(ctx, retryPause) != nil {
			e.discard(t)
			return fmt.Errorf("%w: %w", lock.ErrUnknownOutcome, err)
		}
	}
}
