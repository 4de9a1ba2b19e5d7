package engine

import (
	"cmp"
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// sessionTries is how often an attempt is made because its session was gone.
// The second session is a new one: if that is gone too, it is no coincidence.
const sessionTries = 2

// call is one Acquire or TryAcquire under way.
type call struct {
	*Engine
	target    Target
	key       string // as it was given
	req       lock.Request
	owner     string
	waits     bool
	line      *line // nil unless the call waits
	life      *lifecycle.Call
	ctx       context.Context // the caller's; once the call waits it also ends with Close
	unsettled *hold           // a request that may have taken its key
	doubt     error           // lock.ErrUnknownOutcome, if the call may leave something behind
}

// Acquire runs an Acquire of the lock named key, which is at t, or a TryAcquire
// where waits is false.
func (en *Engine) Acquire(ctx context.Context, key string, t Target, waits bool, opts []lock.Option) (lock.Lease, error) {
	req := lock.NewRequest(opts...)
	if err := en.checkRequest(key, req); err != nil {
		return nil, err
	}
	x := &call{Engine: en, target: t, key: key, req: req, owner: en.cfg.NewOwner(), waits: waits, ctx: ctx}
	held, err := en.keeper.Acquire(ctx, key, req, func(life *lifecycle.Call) (*lifecycle.Lease, error) {
		x.life = life
		held, err := x.inLine()
		if err != nil {
			return nil, both(both(ctx.Err(), err), x.doubt)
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
		if err := en.cfg.checkTTL(req.TTL); err != nil {
			return err
		}
	}
	return checkKey(key)
}

// run looks and tries in turn until the lock is granted. It begins with the given
// places, if any.
func (x *call) run(places []Place) (*lifecycle.Lease, error) {
	for looked := false; ; looked = true {
		var err error
		if len(places) == 0 {
			if places, err = x.await(); err != nil {
				return nil, err
			}
		}
		held, v, err := x.takeAny(places)
		switch {
		case held != nil:
			return held, nil
		case err != nil:
			places, err = nil, x.sitOut(err, false)
		case v == Delayed && x.waits:
			x.held()
			// Nothing announces the end of a lock-delay.
			err = x.clk.Sleep(x.waiting(), x.cfg.DelayPoll)
		case v == Delayed:
			err = fmt.Errorf("%w: its lock-delay has not ended", lock.ErrHeld)
		case looked && !x.waits:
			err = lock.ErrHeld
		default:
			places = nil
		}
		if err != nil {
			return nil, err
		}
	}
}

// takeAny tries one place after the other.
func (x *call) takeAny(places []Place) (*lifecycle.Lease, Verdict, error) {
	all := Delayed
	for _, p := range places {
		held, v, err := x.take(p)
		if held != nil || err != nil {
			return held, v, err
		}
		if v == Refused {
			all = Refused
		}
	}
	return nil, all, nil
}

// take tries one place, and again with a new session if the old one is gone.
func (x *call) take(p Place) (*lifecycle.Lease, Verdict, error) {
	for range sessionTries {
		s, err := x.join(x.ctx, x.req)
		if err != nil {
			return nil, Refused, err
		}
		h := x.newHold(s, p, Claim{Session: s.id, Owner: x.owner, Flags: x.target.Flags()})
		v, err := x.request(h)
		if err != nil || v == Refused || v == Delayed {
			return nil, v, err
		}
		if v == Granted && x.start(h) {
			return h.lease, v, nil
		}
	}
	return nil, SessionGone, lock.ErrSessionExpired
}

// request asks for the key. Unless it is granted, h leaves its session.
func (x *call) request(h *hold) (Verdict, error) {
	v, err := h.lock(x.ctx)
	switch {
	case isOpen(err) && x.tookEffect(h):
		return Granted, nil
	case isOpen(err):
		return Refused, err
	case v == SessionGone:
		x.lost(h.session)
	}
	if v != Granted {
		h.leave(x.ctx)
	}
	return v, err
}

// tookEffect reports whether an unanswered request has got the key for a caller that
// still wants it. Otherwise it cleans up.
func (x *call) tookEffect(h *hold) bool {
	if x.ctx.Err() == nil {
		taken, err := h.settle(x.ctx)
		if taken {
			return true
		}
		if x.ctx.Err() == nil {
			h.leave(x.ctx)
			if doubt := cmp.Or(err, h.mayArrive()); doubt != nil {
				x.unsettled, x.doubt = h, doubt
			}
			return false
		}
	}
	x.doubt = cmp.Or(x.keeper.Finish(x.ctx, h.abandon), x.doubt)
	return false
}

// start gives a granted hold its lease. If the session or the engine has ended
// meanwhile, it frees the key and reports false.
func (x *call) start(h *hold) bool {
	info := lock.GrantInfo{Key: x.key, Owner: x.owner, Token: lock.Token(h.place.Index), HasToken: true}
	if h.attach(x.life.Start(info, h)) {
		return true
	}
	err := x.keeper.Finish(x.ctx, func(ctx context.Context) error {
		defer h.leave(ctx)
		return h.undo(ctx)
	})
	x.doubt = cmp.Or(err, x.doubt)
	return false
}
