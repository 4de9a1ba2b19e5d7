package engine

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// maxKeys is the number of different keys after which a session is retired. Consul
// cannot list the keys of a session, so every renewal reads all that it has used.
const maxKeys = 4 * maxRead

// errKeyGone ends a lease whose session lives on.
var errKeyGone = fmt.Errorf("%w: its key was deleted or overwritten", lock.ErrLost)

// maintain is one round of a session's watchdog. It returns the new local deadline.
func (en *Engine) maintain(ctx context.Context, s *session) (time.Time, error) {
	sent := en.clk.Now()
	err := en.renew(ctx, s)
	failure := err
	if err == nil {
		failure = en.checkKeys(ctx, s) // the next round retries it
	}
	for _, h := range en.granted(s) {
		lifecycle.Renewed(h.lease, sent, failure)
	}
	if en.retiredWith(s, 0) && s.grant.End(lock.ErrReleased) {
		en.destroy(ctx, s) // destroyEnded would wait for this watchdog
	}
	return s.grant.Deadline(), err
}

// renew asks the server for another TTL and moves the local deadline.
func (en *Engine) renew(ctx context.Context, s *session) error {
	sent := en.clk.Now()
	found, err := en.backend.RenewSession(ctx, s.id)
	if err != nil {
		return err
	}
	if !found {
		en.expire(s)
	}
	if !s.grant.Extend(sent.Add(s.term)) {
		return lock.ErrSessionExpired
	}
	return nil
}

// checkKeys compares the session's keys with its leases. It ends leases without a key,
// and frees keys without a lease.
func (en *Engine) checkKeys(ctx context.Context, s *session) error {
	held := en.granted(s) // before the read, which may miss a later grant
	en.mu.Lock()
	keys := slices.Sorted(maps.Keys(s.keys))
	en.mu.Unlock()
	for some := range slices.Chunk(keys, maxRead) {
		entries, err := en.backend.Read(ctx, some)
		if err != nil {
			return fmt.Errorf("check the keys: %w", err)
		}
		for _, e := range entries {
			for _, h := range held {
				if h.version.Key == e.Key && !h.contender.holds(e) && h.lease.End(errKeyGone) {
					h.detach()
				}
			}
			if en.isStray(s, e) {
				_, _ = en.backend.Unlock(ctx, KeyVersion{e.Key, e.Index}, Contender{}) // the next round retries it
			}
		}
	}
	return nil
}

// isStray reports whether s holds e without a lease: after a restored snapshot, a failed
// release or a late request. A key that was overwritten with other data must not be
// deleted, so its session is retired instead.
func (en *Engine) isStray(s *session, e Entry) bool {
	en.mu.Lock()
	defer en.mu.Unlock()
	if e.Session != s.id || slices.ContainsFunc(s.holds, func(h *hold) bool { return h.contender.holds(e) }) {
		return false
	}
	if e.Plain || e.Flags != s.keys[e.Key] {
		s.retired = true
		return false
	}
	return true
}
