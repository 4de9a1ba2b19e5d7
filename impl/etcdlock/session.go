package etcdlock

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// session is an etcd lease that is renewed in the background, with the tickets whose keys
// are bound to it.
//
// A retired session takes no new tickets and is revoked after its last one. A session is
// retired if it serves a single grant with its own TTL, or if a write got no answer: that
// write may arrive late, and fails once the lease is revoked.
type session struct {
	caller
	id        LeaseID
	requested time.Time   // before the lease was requested
	grant     *lock.Grant // the local half of the lease
	watchdog  *lock.Watchdog
	// unanswered is set from the start of a timely renewal until etcd has answered all its requests.
	unanswered atomic.Bool

	mu      sync.Mutex
	tickets []*ticket // oldest first
	orphans []string  // keys that could not be deleted, or may be written late
	spare   []string  // key suffixes that no ticket uses
	retired bool
	ended   bool
}

// startSession starts renewing the lease id, which etcd has granted for ttl.
func startSession(c caller, id LeaseID, requested time.Time, ttl time.Duration) *session {
	s := &session{caller: c, id: id, requested: requested}
	s.grant = lock.NewGrant(c.clk, lock.GrantInfo{
		Key: "session", Owner: leaseName(id), Deadline: requested.Add(ttl),
	})
	s.grant.OnEnd(s.endTickets)
	s.watchdog = lock.StartWatchdog(c.clk, s.grant, lock.Renewal{
		From: requested, Every: ttl / 3, Timeout: c.timeout, Renew: s.renew,
	})
	return s
}

// alive reports whether the session has neither ended nor passed its deadline.
// It does not rely on the deadline's timer, which may come late in a process
// that was stopped for a while.
func (s *session) alive() bool {
	if !s.clk.Now().Before(s.grant.Deadline()) {
		s.grant.End(lock.ErrLost)
	}
	return s.grant.Err() == nil
}

// usable reports whether the session takes new tickets. It ends nothing, so it
// may be called with a mutex held.
func (s *session) usable() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.usableLocked()
}

// usableLocked is usable for a caller that holds s.mu.
func (s *session) usableLocked() bool {
	return !s.ended && !s.retired && s.clk.Now().Before(s.grant.Deadline())
}

// retire makes the session end with its last ticket.
func (s *session) retire() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.retired = true
}

// expire notes that etcd no longer knows the lease.
func (s *session) expire() { s.grant.End(lock.ErrSessionExpired) }

// endTickets ends all leases and waits with the session.
func (s *session) endTickets() {
	s.mu.Lock()
	s.ended = true
	tickets := s.tickets
	s.tickets = nil
	s.mu.Unlock()
	for _, t := range tickets {
		t.end(s.grant.Err())
	}
}

// waiterError returns the error for a waiter that has lost its key or its session.
func (s *session) waiterError(reason error) error {
	switch {
	case errors.Is(reason, lock.ErrSessionExpired):
		return reason
	case s.unanswered.Load() && !errors.Is(reason, errKeyGone):
		return fmt.Errorf("%w until the session ran out", errOutage)
	}
	return fmt.Errorf("%w: %w", lock.ErrSessionExpired, reason)
}

// close ends the session and its leases locally, and then revokes it in etcd.
func (s *session) close(ctx context.Context, reason error) error {
	ended := !s.grant.End(reason)
	s.watchdog.Stop()
	if ended && errors.Is(s.grant.Err(), lock.ErrReleased) {
		return nil // it has been closed before
	}
	_, err := s.retry(context.WithoutCancel(ctx), func(ctx context.Context) error {
		return s.store.Revoke(ctx, s.id)
	})
	if errors.Is(err, ErrLeaseNotFound) {
		return nil
	}
	return err
}
