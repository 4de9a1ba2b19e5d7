package etcdlock

import (
	"context"
	"slices"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// attach adds a claim, unless the session takes none any more. A session that
// was opened for this claim is retired from then on.
//
// Claims reuse the keys of earlier ones. A deleted key stays in etcd's index until the
// next compaction, and every read of the queue walks past it.
func (s *session) attach(c *claim, exclusive bool) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if !s.open() {
		return false
	}
	s.retired = exclusive
	s.claims = append(s.claims, c)
	c.suffix = c.owner
	if last := len(s.spare) - 1; last >= 0 {
		c.suffix, s.spare = s.spare[last], s.spare[:last]
	}
	c.key = entryKey(c.call.name, s.id, c.suffix)
	return true
}

// entered notes the revision at which the claim's key was created.
func (s *session) entered(c *claim, revision int64) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c.revision = revision
}

// watching notes how to end the claim's watch.
func (s *session) watching(c *claim, unwatch context.CancelFunc) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c.unwatch = unwatch
}

// hold gives the claim its lease. It reports false if the session has ended or has
// dropped the claim.
func (s *session) hold(c *claim, lease *lifecycle.Lease) bool {
	alive := s.alive()
	s.mu.Lock()
	defer s.mu.Unlock()
	if !alive || !slices.Contains(s.claims, c) {
		return false
	}
	c.lease = lease
	return true
}

// detach removes a claim. The last one takes a retired session with it, and detach
// reports whether etcd has confirmed that. Otherwise such a session runs out.
func (s *session) detach(ctx context.Context, c *claim) (revoked bool) {
	s.mu.Lock()
	s.remove(c)
	if c.tracked || c.suffix != c.owner { // a key with this suffix has existed
		s.spare = append(s.spare, c.suffix)
	}
	last := s.idle()
	s.mu.Unlock()
	return last && s.keeper.Finish(ctx, func(ctx context.Context) error { return s.close(ctx, lock.ErrReleased) }) == nil
}

// idle reports whether a retired session has lost its last claim. The caller
// holds s.mu.
func (s *session) idle() bool {
	return s.retired && !s.ended && len(s.claims) == 0
}

// remove takes c out of the list, if it is in it. The caller holds s.mu.
func (s *session) remove(c *claim) {
	if i := slices.Index(s.claims, c); i >= 0 {
		s.claims = slices.Delete(s.claims, i, i+1)
	}
}

// orphan remembers a key that may exist without a claim, now or later. It would block
// the lock for as long as the session lives, so every renewal deletes it.
func (s *session) orphan(key string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.retired = true
	s.orphans = append(s.orphans, key)
}
