package etcdlock

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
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

// attach adds a ticket and gives it a key, or reports false if the session is unusable. An
// exclusive session takes no further tickets.
//
// Tickets reuse the keys of earlier ones, because a deleted key stays in etcd's index until
// the next compaction and slows down every read of the queue.
func (s *session) attach(t *ticket, exclusive bool) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.usableLocked() {
		return false
	}
	s.retired = exclusive
	s.tickets = append(s.tickets, t)
	t.suffix = t.owner
	if last := len(s.spare) - 1; last >= 0 {
		t.suffix, s.spare = s.spare[last], s.spare[:last]
	}
	t.key = entryKey(t.call.name, s.id, t.suffix)
	return true
}

func (s *session) has(t *ticket) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return slices.Contains(s.tickets, t)
}

func (s *session) setRevision(t *ticket, revision int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t.revision = revision
}

func (s *session) setUnwatch(t *ticket, unwatch context.CancelFunc) {
	s.mu.Lock()
	defer s.mu.Unlock()
	t.unwatch = unwatch
}

// setLease reports false if the session has ended or has dropped the ticket.
func (s *session) setLease(t *ticket, lease *lifecycle.Lease) bool {
	alive := s.alive()
	s.mu.Lock()
	defer s.mu.Unlock()
	if !alive || !slices.Contains(s.tickets, t) {
		return false
	}
	t.lease = lease
	return true
}

// detach removes a ticket. After the last one it revokes a retired session, and reports
// whether etcd has confirmed that. If not, the session expires.
func (s *session) detach(ctx context.Context, t *ticket) (revoked bool) {
	s.mu.Lock()
	s.remove(t)
	if t.mayExist || t.suffix != t.owner { // a key with this suffix has existed
		s.spare = append(s.spare, t.suffix)
	}
	last := s.idle()
	s.mu.Unlock()
	return last && s.keeper.Finish(ctx, func(ctx context.Context) error { return s.close(ctx, lock.ErrReleased) }) == nil
}

// idle reports whether a retired session has lost its last ticket. The caller
// holds s.mu.
func (s *session) idle() bool {
	return s.retired && !s.ended && len(s.tickets) == 0
}

// remove takes t out of the list, if it is in it. The caller holds s.mu.
func (s *session) remove(t *ticket) {
	if i := slices.Index(s.tickets, t); i >= 0 {
		s.tickets = slices.Delete(s.tickets, i, i+1)
	}
}

// orphan remembers a key that may exist without a ticket, now or later. It would block
// the lock for as long as the session lives, so every renewal deletes it.
func (s *session) orphan(key string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.retired = true
	s.orphans = append(s.orphans, key)
}
