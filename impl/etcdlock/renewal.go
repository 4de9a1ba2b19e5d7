package etcdlock

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// errKeyGone ends a grant whose key was deleted under it.
var errKeyGone = fmt.Errorf("%w: its key was deleted", lock.ErrLost)

// renew is one turn of the watchdog: it prolongs the lease, and then compares its keys
// with its claims. If the comparison fails, the next turn repeats it.
func (s *session) renew(ctx context.Context) (time.Time, error) {
	sent := s.clk.Now()
	troubled := sent.Before(s.life.Deadline()) && s.cutOff.Swap(true)
	ttl, err := s.store.KeepAlive(ctx, s.id)
	if errors.Is(err, ErrLeaseNotFound) {
		s.expire()
	}
	if err != nil {
		// One more renewal fits into the lease. It must not go the same silent way.
		if r, ok := s.store.(reconnecter); ok && errors.Is(err, context.DeadlineExceeded) {
			r.Reconnect()
		}
		s.report(sent, err)
		return time.Time{}, err
	}
	s.life.Extend(sent.Add(ttl))
	if troubled {
		s.rewatch()
	}
	err = cmp.Or(s.sweep(ctx), s.verify(ctx), s.dropRevived(ctx))
	s.cutOff.Store(!answered(err))
	s.report(sent, err)
	if s.finished() {
		_ = s.store.Revoke(ctx, s.id) // or else it runs out
	}
	return sent.Add(ttl), nil
}

// report tells the observers of all leases about a renewal.
func (s *session) report(sent time.Time, err error) {
	for _, c := range s.claimsWhere(func(c *claim) bool { return c.lease != nil }) {
		lifecycle.Renewed(c.lease, sent, err)
	}
}

// rewatch makes all waiters look again. Requests go to the members in turn, so an
// unanswered one may mean that the member with the watches has gone silent.
func (s *session) rewatch() {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range s.claims {
		if c.unwatch != nil {
			c.unwatch()
		}
	}
}

// finished ends a retired session that has lost its last claim to verify.
func (s *session) finished() bool {
	s.mu.Lock()
	idle := s.idle()
	s.mu.Unlock()
	return idle && s.life.End(lock.ErrReleased)
}

// lose ends one claim.
func (s *session) lose(c *claim) {
	s.mu.Lock()
	s.remove(c)
	s.mu.Unlock()
	c.end(errKeyGone)
}

// quiesce stops the renewal of a session that serves one grant only, before that
// is released. The others are renewed for the sake of their other grants.
func (s *session) quiesce() {
	s.mu.Lock()
	last := s.retired && len(s.claims) == 1
	s.mu.Unlock()
	if last {
		s.dog.Stop()
	}
}

// prolong renews the lease once, by hand, and returns the time from which its
// new life counts.
func (s *session) prolong(ctx context.Context) (start time.Time, err error) {
	start = s.clk.Now()
	var ttl time.Duration
	_, err = s.insist(ctx, func(ctx context.Context) (err error) {
		ttl, err = s.store.KeepAlive(ctx, s.id)
		return err
	})
	switch {
	case errors.Is(err, ErrLeaseNotFound):
		s.expire()
		return start, fmt.Errorf("%w: %w", lock.ErrNotHeld, lock.ErrSessionExpired)
	case err != nil:
		return start, err
	case !s.life.Extend(start.Add(ttl)):
		return start, fmt.Errorf("%w: %w", lock.ErrNotHeld, s.life.Err())
	}
	return start, nil
}
