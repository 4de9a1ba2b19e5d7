package engine

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// errSession is the reason with which a lease ends with its session.
var errSession = fmt.Errorf("%w: %w", lock.ErrLost, lock.ErrSessionExpired)

// session is a Consul session. Its local half is a lock.Grant, which a watchdog renews and
// which ends at its deadline.
type session struct {
	id       string
	ttl      time.Duration
	term     time.Duration // from a renewal to the local deadline; see [Config.term]
	grant    *lock.Grant
	watchdog *lock.Watchdog // nil for a fixed lease
	gone     atomic.Bool    // the server no longer has the session

	// Guarded by Engine.mu.
	retired bool              // takes no more grants, and ends with its last user
	users   int               // attempts under way and leases
	holds   []*hold           // those users that have asked for a key
	keys    map[string]uint64 // every key that it may ever have held, with the flags of the request
}

// alive reports whether the session can carry grants. It checks the deadline, because a
// process that was paused can run before its timers do.
func (s *session) alive(now time.Time) bool {
	return s.grant.Err() == nil && now.Before(s.grant.Deadline())
}

// open creates a session and starts its renewal. If req has a TTL, the caller is the
// session's only user.
func (en *Engine) open(ctx context.Context, req lock.Request) (*session, error) {
	ttl := cmp.Or(req.TTL, en.cfg.TTL)
	ctx, cancel := en.withTimeout(ctx, ttl)
	defer cancel()
	spec := SessionSpec{Name: en.cfg.Name, TTL: ttl, LockDelay: en.cfg.lockDelay(ttl), Behavior: en.cfg.Behavior}
	sent := en.clk.Now()
	id, err := en.backend.CreateSession(ctx, spec)
	if err != nil {
		return nil, fmt.Errorf("create a session: %w", err)
	}
	en.reached.Store(true)
	s := &session{id: id, ttl: ttl, term: en.cfg.term(ttl, req.Fixed), keys: map[string]uint64{}}
	if req.TTL != 0 {
		s.retired, s.users = true, 1
	}
	s.grant = lock.NewGrant(en.clk, lock.GrantInfo{Key: id, Deadline: sent.Add(s.term)})
	if !req.Fixed {
		s.watchdog = lock.StartWatchdog(en.clk, s.grant, lock.Renewal{
			From: sent, Every: s.term / 3, Retry: min(time.Second, s.term/10),
			Timeout: lifecycle.RequestTimeout(en.cfg.RequestTimeout, s.term),
			Renew:   func(ctx context.Context) (time.Time, error) { return en.maintain(ctx, s) },
		})
	}
	en.mu.Lock()
	en.live = append(en.live, s)
	en.mu.Unlock()
	s.grant.OnEnd(func() { en.ended(s) })
	return s, nil
}

// expire ends a session that the server no longer has.
func (en *Engine) expire(s *session) {
	s.gone.Store(true)
	s.grant.End(errSession)
}

// ended ends the leases of a session. If the server was only unreachable, it may keep the
// session for about twice its TTL. It may be called more than once.
func (en *Engine) ended(s *session) {
	en.shared.Forget(s)
	en.mu.Lock()
	if i := slices.Index(en.live, s); i >= 0 {
		en.live = slices.Delete(en.live, i, i+1)
		en.dead = append(en.dead, s)
	}
	en.mu.Unlock()
	for _, h := range en.granted(s) {
		h.lease.End(errSession)
	}
}

// destroyEnded stops the watchdogs of the sessions that have ended locally, and destroys
// them on the server, which frees their keys early. It does not retry: they expire anyway.
func (en *Engine) destroyEnded(ctx context.Context) {
	en.mu.Lock()
	dead := en.dead
	en.dead = nil
	en.mu.Unlock()
	for _, s := range dead {
		s.watchdog.Stop()
		en.destroy(ctx, s)
	}
}

// destroy removes s from the server, and sets s.gone if that succeeds.
func (en *Engine) destroy(ctx context.Context, s *session) {
	ctx, cancel := en.withTimeout(ctx, s.ttl)
	defer cancel()
	if !s.gone.Load() && en.backend.DestroySession(ctx, s.id) == nil {
		s.gone.Store(true)
	}
}

// granted returns the holds of s that have a lease.
func (en *Engine) granted(s *session) []*hold {
	en.mu.Lock()
	defer en.mu.Unlock()
	return slices.DeleteFunc(slices.Clone(s.holds), func(h *hold) bool { return h.lease == nil })
}
