package engine

import (
	"context"
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// join returns the session for one more grant; the caller must leave it. A grant
// with a TTL of its own gets a session of its own, since the TTL is the session's.
func (en *Engine) join(ctx context.Context, req lock.Request) (*session, error) {
	for {
		switch {
		case ctx.Err() != nil:
			return nil, ctx.Err()
		case en.closed.Load():
			return nil, lock.ErrClosed
		case req.TTL != 0:
			return en.openOwn(ctx, req)
		}
		s, opening, first := en.shared.Get(en.clk, en.use)
		if s != nil {
			return s, nil
		}
		if first {
			en.finish(ctx, en.openShared)
		}
		if err := opening.Done.Wait(ctx, clock.NoLimit); err != nil {
			return nil, err
		}
		if opening.Err != nil {
			return nil, opening.Err
		}
	}
}

// finish runs work to its end, in the background if ctx ends first.
func (en *Engine) finish(ctx context.Context, work func(context.Context)) {
	_ = en.keeper.Finish(ctx, func(ctx context.Context) error {
		work(ctx)
		return nil
	})
}

// use counts one more user of s, and reports false if s takes none.
func (en *Engine) use(s *session) bool {
	en.mu.Lock()
	defer en.mu.Unlock()
	if s.retired || !s.alive(en.clk.Now()) {
		return false
	}
	s.users++
	return true
}

func (en *Engine) openShared(ctx context.Context) {
	s, err := en.open(ctx, lock.Request{})
	en.shared.Opened(s, err)
	if err == nil {
		en.destroyEnded(ctx)
	}
}

// openOwn creates the session of one grant. If ctx ends first, the session is
// destroyed as soon as its id is known.
func (en *Engine) openOwn(ctx context.Context, req lock.Request) (*session, error) {
	var (
		s      *session
		err    error
		second atomic.Bool // the side that finishes second owns the session
	)
	en.finish(ctx, func(ctx context.Context) {
		if s, err = en.open(ctx, req); second.Swap(true) && err == nil {
			en.leave(ctx, s)
		}
	})
	if !second.Swap(true) {
		return nil, ctx.Err()
	}
	return s, err
}

// retire keeps a session from getting more grants, so that it ends with its last
// user. A request that arrives after that takes nothing. The caller must be a user of s.
func (en *Engine) retire(s *session) {
	en.mu.Lock()
	defer en.mu.Unlock()
	s.retired = true
}

// leave gives up one use of s. The last user of a retired session destroys it.
func (en *Engine) leave(ctx context.Context, s *session) {
	en.mu.Lock()
	s.users--
	en.mu.Unlock()
	en.endIfUnused(ctx, s)
}

func (en *Engine) endIfUnused(ctx context.Context, s *session) {
	if en.retiredWith(s, 0) {
		s.grant.End(lock.ErrReleased)
		en.finish(ctx, en.destroyEnded)
	}
}

// retiredWith reports whether s is retired and has exactly that many users left.
func (en *Engine) retiredWith(s *session, users int) bool {
	en.mu.Lock()
	defer en.mu.Unlock()
	return s.retired && s.users == users
}
