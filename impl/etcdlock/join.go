package etcdlock

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// sessionOpening is the creation of the shared session, for which several calls may wait.
type sessionOpening struct {
	done clock.Event
	err  error // read only once done is set
}

// join attaches a claim to the shared session or, if the request asks for a TTL
// of its own, to a new one.
func (l *Locker) join(ctx context.Context, c *claim) (err error) {
	for ttl := c.call.req.TTL; ; {
		if ttl == 0 {
			c.s, err = l.sharedSession(ctx, c.sender())
		} else {
			c.s, err = l.open(ctx, c.sender(), ttl)
		}
		if err != nil || c.s.attach(c, ttl != 0) {
			return err
		}
	}
}

// sharedSession returns the session that grants without a TTL of their own live
// on. One caller opens it, the others wait.
func (l *Locker) sharedSession(ctx context.Context, sender caller) (*session, error) {
	for {
		s, opening, mine := l.lookUp()
		switch {
		case s != nil:
			return s, nil
		case mine:
			return l.openShared(ctx, sender, opening)
		}
		if err := opening.done.Wait(ctx, clock.NoLimit); err != nil {
			return nil, err
		}
		if isOutage(opening.err) {
			return nil, opening.err
		}
	}
}

// lookUp returns the usable shared session or the event of its being opened,
// which is the caller's to bring about if mine is true.
func (l *Locker) lookUp() (s *session, opening *sessionOpening, mine bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.opening != nil {
		return nil, l.opening, false
	}
	if l.shared != nil && l.shared.usable() {
		return l.shared, nil, false
	}
	l.opening = &sessionOpening{done: l.clk.NewEvent()}
	return nil, l.opening, true
}

func (l *Locker) openShared(ctx context.Context, sender caller, opening *sessionOpening) (*session, error) {
	s, err := l.open(ctx, sender, l.cfg.TTL)
	l.mu.Lock()
	l.opening = nil
	if err == nil && !l.closed {
		l.shared = s
	}
	l.mu.Unlock()
	opening.err = err
	opening.done.Set()
	return s, err
}

// open asks etcd for a lease.
func (l *Locker) open(ctx context.Context, sender caller, ttl time.Duration) (*session, error) {
	if l.isClosed() {
		return nil, lock.ErrClosed
	}
	id := l.cfg.NewLeaseID()
	born := l.clk.Now()
	var granted time.Duration
	sure, err := sender.insist(ctx, func(ctx context.Context) (err error) {
		granted, err = l.store.Grant(ctx, id, ttl)
		return err
	})
	if err != nil {
		if !sure { // it may have been granted all the same
			_ = l.keeper.Finish(ctx, func(ctx context.Context) error {
				return l.once(ctx, func(ctx context.Context) error { return l.store.Revoke(ctx, id) })
			})
		}
		return nil, fmt.Errorf("open a session: %w", err)
	}
	l.keeper.Reached()
	s := startSession(l.caller, id, born, granted)
	if !l.adopt(s) {
		_ = s.close(ctx, errClosed) // or else it runs out: nothing renews it
		return nil, lock.ErrClosed
	}
	return s, nil
}

func (l *Locker) isClosed() bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.closed
}

// adopt adds a session to those that Close ends, and drops those that have ended
// by themselves, once their watchdogs are done.
func (l *Locker) adopt(s *session) bool {
	l.mu.Lock()
	if l.closed {
		l.mu.Unlock()
		return false
	}
	var live, ended []*session
	for _, old := range l.sessions {
		if old.life.Err() == nil {
			live = append(live, old)
		} else {
			ended = append(ended, old)
		}
	}
	l.sessions = append(live, s)
	l.mu.Unlock()
	for _, old := range ended {
		old.dog.Stop()
	}
	return true
}
