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

// session is an etcd lease that is renewed in the background, and the claims
// that live on it.
//
// A retired session takes no new claims and ends with its last one. One is
// retired from the start if it serves a single grant with a TTL of its own, and
// later if a request that writes a key got no answer: such a request may arrive
// late, and writes nothing once its lease is revoked.
type session struct {
	caller
	id   LeaseID
	born time.Time   // before the grant was asked for
	life *lock.Grant // the local half of the lease
	dog  *lock.Watchdog
	// cutOff is set from sending a renewal in time until etcd has answered all of it.
	cutOff atomic.Bool

	mu      sync.Mutex
	claims  []*claim // in the order of their coming
	orphans []string // keys that could not be deleted, or may be written late
	spare   []string // key suffixes that no claim uses
	retired bool
	ended   bool
}

// startSession begins to renew the lease named id, which was asked for at born
// and granted for ttl.
func startSession(c caller, id LeaseID, born time.Time, ttl time.Duration) *session {
	s := &session{caller: c, id: id, born: born}
	s.life = lock.NewGrant(c.clk, lock.GrantInfo{
		Key: "session", Owner: leaseName(id), Deadline: born.Add(ttl),
	})
	s.life.OnEnd(s.endClaims)
	s.dog = lock.StartWatchdog(c.clk, s.life, lock.Renewal{
		From: born, Every: ttl / 3, Timeout: c.timeout, Renew: s.renew,
	})
	return s
}

// alive reports whether the session has neither ended nor passed its deadline.
// It does not rely on the deadline's timer, which may come late in a process
// that was stopped for a while.
func (s *session) alive() bool {
	if !s.clk.Now().Before(s.life.Deadline()) {
		s.life.End(lock.ErrLost)
	}
	return s.life.Err() == nil
}

// usable reports whether the session takes new claims. It ends nothing, so it
// may be asked with a mutex held.
func (s *session) usable() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.open()
}

// open is usable for a caller that holds s.mu.
func (s *session) open() bool {
	return !s.ended && !s.retired && s.clk.Now().Before(s.life.Deadline())
}

// retire makes the session end with its last claim.
func (s *session) retire() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.retired = true
}

// expire notes that etcd no longer knows the lease.
func (s *session) expire() { s.life.End(lock.ErrSessionExpired) }

// endClaims tells all claims why the session has ended.
func (s *session) endClaims() {
	s.mu.Lock()
	s.ended = true
	claims := s.claims
	s.claims = nil
	s.mu.Unlock()
	for _, c := range claims {
		c.end(s.life.Err())
	}
}

// expired returns the error for a waiter that has lost its key or its session.
func (s *session) expired(reason error) error {
	switch {
	case errors.Is(reason, lock.ErrSessionExpired):
		return reason
	case s.cutOff.Load() && !errors.Is(reason, errKeyGone):
		return fmt.Errorf("%w until the session ran out", errOutage)
	}
	return fmt.Errorf("%w: %w", lock.ErrSessionExpired, reason)
}

// close ends the session and gives its lease back to etcd. Those who hold a
// lock by it learn so before etcd does.
func (s *session) close(ctx context.Context, reason error) error {
	ended := !s.life.End(reason)
	s.dog.Stop()
	if ended && errors.Is(s.life.Err(), lock.ErrReleased) {
		return nil // it has been closed before
	}
	_, err := s.insist(context.WithoutCancel(ctx), func(ctx context.Context) error {
		return s.store.Revoke(ctx, s.id)
	})
	if errors.Is(err, ErrLeaseNotFound) {
		return nil
	}
	return err
}
