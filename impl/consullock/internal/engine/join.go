package engine

import (
	"context"
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// opening is the creation of the shared session, for which several calls may wait.
type opening struct {
	done clock.Event
	err  error // read only once done is set
}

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
		s, o, first := en.sharedOrOpening()
		if s != nil {
			return s, nil
		}
		if first {
			en.finish(ctx, func(ctx context.Context) { en.openShared(ctx, o) })
		}
		if err := o.done.Wait(ctx, clock.NoLimit); err != nil {
			return nil, err
		}
		if o.err != nil {
			return nil, o.err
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

// sharedOrOpening joins the shared session, or returns its opening and whether the
// caller has to carry that out.
func (en *Engine) sharedOrOpening() (*session, *opening, bool) {
	en.mu.Lock()
	defer en.mu.Unlock()
	if s := en.shared; s != nil && !s.retired && s.alive(en.clk.Now()) {
		s.users++
		return s, nil, false
	}
	if en.opening != nil {
		return nil, en.opening, false
	}
	en.opening = &opening{done: en.clk.NewEvent()}
	return nil, en.opening, true
}

func (en *Engine) openShared(ctx context.Context, o *opening) {
	s, err := en.open(ctx, lock.Request{})
	en.mu.Lock()
	en.shared, en.opening, o.err = s, nil, err
	en.mu.Unlock()
	o.done.Set()
	if err == nil {
		en.bury(ctx)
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
// user. A request that arrives after that takes nothing. The caller uses s.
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
	if en.endsWith(s, 0) {
		s.grant.End(lock.ErrReleased)
		en.finish(ctx, en.bury)
	}
}

// endsWith reports whether s is retired and has exactly that many users left.
func (en *Engine) endsWith(s *session, users int) bool {
	en.mu.Lock()
	defer en.mu.Unlock()
	return s.retired && s.users == users
}
