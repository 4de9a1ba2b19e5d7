package engine

import (
	"cmp"
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// sessionTries limits the attempts whose session is gone. The second session is new, so its
// loss is no coincidence.
const sessionTries = 2

// call is one Acquire or TryAcquire under way.
type call struct {
	*Engine
	target    Target
	key       string // the name of the lock
	req       lock.Request
	owner     string
	waits     bool
	queue     *queue // nil unless the call waits
	base      *lifecycle.Call
	ctx       context.Context // the caller's; once the call waits it also ends with Close
	readAt    uint64          // the index of the latest read of the free keys; 0 before the first
	unsettled *hold           // an unanswered request that may have taken its key
	unknown   error           // lock.ErrUnknownOutcome, if the call may leave something behind
}

// Acquire runs an Acquire of the lock named key, or a TryAcquire if waits is false.
func (en *Engine) Acquire(ctx context.Context, key string, t Target, waits bool, opts []lock.Option) (lock.Lease, error) {
	req := lock.NewRequest(opts...)
	if err := en.checkRequest(key, req); err != nil {
		return nil, err
	}
	c := &call{Engine: en, target: t, key: key, req: req, owner: en.cfg.NewOwner(), waits: waits, ctx: ctx}
	began, readsFirst := en.clk.Now(), t.Guess() == nil
	waitsThrough := func(err error) bool { // the check is as patient as the request that follows it
		return c.waitsThrough(err, readsFirst && c.mayBeStarting(err, began))
	}
	held, err := en.keeper.Acquire(ctx, key, req, waitsThrough, func(base *lifecycle.Call) (*lifecycle.Lease, error) {
		c.base = base
		held, err := c.runInTurn()
		if err != nil {
			return nil, both(both(ctx.Err(), err), c.unknown)
		}
		return held, nil
	})
	if err != nil {
		return nil, err
	}
	return held, nil
}

func (en *Engine) checkRequest(key string, req lock.Request) error {
	if req.Owner != "" {
		return Invalid("WithOwner: the lock is not reentrant")
	}
	if req.TTL != 0 || req.Fixed {
		if err := en.cfg.checkLease(req.TTL, req.Fixed); err != nil {
			return err
		}
	}
	return checkKey(key)
}

// run alternates between waiting for a free key and trying to lock it, until the lock is
// granted. It first tries the keys in free, if any.
func (c *call) run(free []KeyVersion) (*lifecycle.Lease, error) {
	for hasRead := false; ; hasRead = true {
		var err error
		if len(free) == 0 {
			if free, err = c.waitForFree(); err != nil {
				return nil, err
			}
		}
		held, outcome, err := c.takeAny(free)
		switch {
		case held != nil:
			return held, nil
		case err != nil:
			free, err = nil, c.backOff(err, false)
		case outcome == Delayed && c.waits:
			c.held()
			// Nothing announces the end of a lock-delay.
			err = c.clk.Sleep(c.waiting(), c.cfg.DelayPoll)
		case outcome == Delayed:
			err = fmt.Errorf("%w: its lock-delay has not ended", lock.ErrHeld)
		case hasRead && !c.waits:
			err = lock.ErrHeld
		default:
			free = nil
		}
		if err != nil {
			return nil, err
		}
	}
}

// takeAny tries the keys in turn. Without a grant, it returns Delayed only if all are delayed.
func (c *call) takeAny(free []KeyVersion) (*lifecycle.Lease, Outcome, error) {
	all := Delayed
	for _, v := range free {
		held, outcome, err := c.take(v)
		if held != nil || err != nil {
			return held, outcome, err
		}
		if outcome == Refused {
			all = Refused
		}
	}
	return nil, all, nil
}

// take tries one key, and retries with a new session if the old one is gone.
func (c *call) take(v KeyVersion) (*lifecycle.Lease, Outcome, error) {
	for range sessionTries {
		s, err := c.join(c.ctx, c.req)
		if err != nil {
			return nil, Refused, err
		}
		h := c.newHold(s, v, Contender{Session: s.id, Owner: c.owner, Flags: c.target.Flags()})
		outcome, err := c.request(h)
		if outcome == Granted && c.mayHaveSkippedDelay(v, h.version) {
			outcome, err = c.confirm(h)
		}
		if err != nil || outcome == Refused || outcome == Delayed {
			return nil, outcome, err
		}
		if outcome == Granted && c.start(h) {
			return h.lease, outcome, nil
		}
	}
	return nil, SessionGone, lock.ErrSessionExpired
}

// request asks for the key. Unless it is granted, h leaves its session.
func (c *call) request(h *hold) (Outcome, error) {
	outcome, err := h.lock(c.ctx)
	switch {
	case isAmbiguous(err) && c.tookEffect(h, err):
		return Granted, nil
	case isAmbiguous(err):
		return Refused, err
	case outcome == SessionGone:
		c.expire(h.session)
	}
	if outcome != Granted {
		h.leave(c.ctx)
	}
	return outcome, err
}

// tookEffect reports whether an unanswered request has got the key for a caller that
// still wants it. Otherwise it cleans up.
func (c *call) tookEffect(h *hold, cause error) bool {
	if c.ctx.Err() == nil {
		taken, err := c.settle(h, cause)
		if taken {
			return true
		}
		if c.ctx.Err() == nil {
			h.leave(c.ctx)
			if unknown := cmp.Or(err, h.mayArrive()); unknown != nil {
				c.unsettled, c.unknown = h, unknown
			}
			return false
		}
	}
	c.unknown = cmp.Or(c.keeper.Finish(c.ctx, h.abandon), c.unknown)
	return false
}

// settle reports whether an unanswered request has taken the key. A read can overtake that request, and destroying
// the session could then start a lock-delay. So while the session lives, a waiting call repeats the request until
// Consul answers it. At most one of the copies finds the key unchanged.
func (c *call) settle(h *hold, cause error) (bool, error) {
	for {
		taken, err := h.tookKey(c.ctx)
		cause = cmp.Or(err, cause)
		if taken || cause == nil || !h.session.alive(c.clk.Now()) || c.backOff(cause, false) != nil {
			return taken, err
		}
		if err == nil {
			_, cause = h.lock(c.ctx)
		}
	}
}

// start gives a granted hold its lease. If the session or the engine has ended
// meanwhile, it frees the key and reports false.
func (c *call) start(h *hold) bool {
	info := lock.GrantInfo{Key: c.key, Owner: c.owner, Token: lock.Token(h.version.Index), HasToken: true}
	if h.attach(c.base.Start(info, h)) {
		return true
	}
	c.giveBack(h)
	return false
}

// giveBack frees a key that was granted but gets no lease, and leaves the session.
func (c *call) giveBack(h *hold) {
	err := c.keeper.Finish(c.ctx, func(ctx context.Context) error {
		defer h.leave(ctx)
		return h.undo(ctx)
	})
	c.unknown = cmp.Or(err, c.unknown)
	if err != nil && c.ctx.Err() == nil {
		c.unsettled = h
	}
}
