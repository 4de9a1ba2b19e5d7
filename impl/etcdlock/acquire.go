package etcdlock

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// call is one Acquire or TryAcquire. It takes a new ticket after each outage.
type call struct {
	*lifecycle.Call
	locker   *Locker
	name     string
	req      lock.Request
	waits    bool
	leftover *ticket // an earlier ticket whose key may still be in the queue
	unknown  error   // lock.ErrUnknownOutcome, if the call may leave a key behind
}

func (l *Locker) acquire(ctx context.Context, key string, req lock.Request, waits bool) (lock.Lease, error) {
	if err := checkRequest(key, req); err != nil {
		return nil, fmt.Errorf("etcdlock: acquire: %w", err)
	}
	var t *ticket
	startupEnd := l.clk.Now().Add(2 * l.timeout) // a server that has never answered gets the time of any request
	waitsThrough := func(err error) bool {
		return waits && isOutage(err) && (l.keeper.HasReached() || l.clk.Now().Before(startupEnd))
	}
	held, err := l.keeper.Acquire(ctx, key, req, waitsThrough, func(base *lifecycle.Call) (_ *lifecycle.Lease, err error) {
		c := &call{Call: base, locker: l, name: key, req: req, waits: waits}
		t, err = c.run(ctx)
		switch {
		case err == nil:
			return t.lease, nil
		case c.unknown != nil:
			return nil, fmt.Errorf("%w: %w", err, c.unknown)
		}
		return nil, err
	})
	if err != nil {
		return nil, err
	}
	return &Lease{Grant: held.Grant, t: t}, nil
}

// run retries until the lock is granted or an error is final.
func (c *call) run(parent context.Context) (*ticket, error) {
	for ctx := parent; ; {
		t, err := c.attempt(ctx)
		if errors.Is(err, errStale) {
			t, err = c.attempt(ctx)
		}
		if err != nil && parent.Err() != nil {
			return nil, parent.Err()
		}
		if !c.waits || !isOutage(err) || !c.locker.keeper.HasReached() {
			return t, err
		}
		ctx = c.Waiting()
		c.Outage(err)
		if err := c.locker.clk.Sleep(ctx, retryPause); err != nil {
			return nil, cmp.Or(parent.Err(), err)
		}
	}
}

// attempt queues one ticket, and withdraws it unless it is granted.
func (c *call) attempt(ctx context.Context) (*ticket, error) {
	if err := c.retryWithdrawal(ctx); err != nil {
		return nil, err
	}
	waiting, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	t := &ticket{caller: c.locker.caller, call: c, owner: c.locker.cfg.NewOwner(), stop: stop}
	if err := c.locker.join(ctx, t); err != nil {
		return nil, err
	}
	err := t.acquire(waiting)
	if err == nil {
		return t, nil
	}
	if waiting.Err() != nil && !errors.Is(err, errStale) {
		err = context.Cause(waiting)
	}
	if unknown := t.keeper.Finish(ctx, t.withdraw); unknown != nil {
		c.leftover, c.unknown = t, unknown
		if t.waited && ctx.Err() != nil && !t.removed.Load() {
			c.LeaveFailed()
		}
	}
	return nil, err
}

// sender returns the caller for the requests that open a session and put the key.
func (c *call) sender() caller {
	sender := c.locker.caller
	sender.failFast = !c.waits
	return sender
}

// retryWithdrawal retries a failed withdrawal, so that the call does not wait for its own key.
func (c *call) retryWithdrawal(ctx context.Context) error {
	if err := ctx.Err(); err != nil || c.leftover == nil {
		return err
	}
	err := c.leftover.remove(ctx)
	if err == nil {
		c.leftover = nil
	}
	return err
}
