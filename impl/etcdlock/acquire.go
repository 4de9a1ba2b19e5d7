package etcdlock

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// call is one Acquire or TryAcquire. It makes a new claim after each outage.
type call struct {
	*lifecycle.Call
	locker *Locker
	name   string
	req    lock.Request
	waits  bool
	left   *claim // an earlier claim whose key may still be in the queue
	doubt  error  // lock.ErrUnknownOutcome, if the call may leave a key behind
}

func (l *Locker) acquire(ctx context.Context, key string, req lock.Request, waits bool) (lock.Lease, error) {
	if err := checkRequest(key, req); err != nil {
		return nil, fmt.Errorf("etcdlock: acquire: %w", err)
	}
	var c *claim
	held, err := l.keeper.Acquire(ctx, key, req, func(life *lifecycle.Call) (_ *lifecycle.Lease, err error) {
		x := &call{Call: life, locker: l, name: key, req: req, waits: waits}
		switch c, err = x.run(ctx); {
		case err == nil:
			return c.lease, nil
		case x.doubt != nil:
			return nil, fmt.Errorf("%w: %w", err, x.doubt)
		}
		return nil, err
	})
	if err != nil {
		return nil, err
	}
	return &Lease{Grant: held.Grant, c: c}, nil
}

// run makes claims until one is granted or fails for good.
func (x *call) run(parent context.Context) (*claim, error) {
	for ctx := parent; ; {
		c, err := x.attempt(ctx)
		if errors.Is(err, errStale) {
			c, err = x.attempt(ctx)
		}
		if err != nil && parent.Err() != nil {
			return nil, parent.Err()
		}
		if !x.waits || !isOutage(err) || !x.locker.keeper.HasReached() {
			return c, err
		}
		ctx = x.Waiting()
		x.Outage(err)
		if err := x.locker.clk.Sleep(ctx, retryPause); err != nil {
			return nil, cmp.Or(parent.Err(), err)
		}
	}
}

// attempt makes one claim, and withdraws it unless it is granted.
func (x *call) attempt(ctx context.Context) (*claim, error) {
	if err := x.resume(ctx); err != nil {
		return nil, err
	}
	waiting, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	c := &claim{caller: x.locker.caller, call: x, owner: x.locker.cfg.NewOwner(), stop: stop}
	if err := x.locker.join(ctx, c); err != nil {
		return nil, err
	}
	err := c.proceed(waiting)
	if err == nil {
		return c, nil
	}
	if waiting.Err() != nil && !errors.Is(err, errStale) {
		err = context.Cause(waiting)
	}
	if doubt := c.keeper.Finish(ctx, c.withdraw); doubt != nil {
		x.left, x.doubt = c, doubt
		if c.queued && ctx.Err() != nil && !c.removed.Load() {
			x.Outage(errOutage) // a watch stays quiet when etcd goes away
		}
	}
	return nil, err
}

// resume repeats a failed withdrawal, so that the call does not queue behind its own key.
func (x *call) resume(ctx context.Context) error {
	if err := ctx.Err(); err != nil || x.left == nil {
		return err
	}
	err := x.left.remove(ctx)
	if err == nil {
		x.left = nil
	}
	return err
}
