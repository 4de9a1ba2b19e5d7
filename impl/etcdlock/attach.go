package etcdlock

import (
	"context"
	"slices"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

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
