package engine

import (
	"context"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
)

// The bounds of the exponential backoff during an outage.
const (
	minBackoff = 50 * time.Millisecond
	maxBackoff = time.Second
)

// target is something to wait for: a lock, or an open latch.
type target interface {
	// spec returns the Spec of the latest try.
	spec() Spec
	// try asks the server once. It is never done with an error.
	try(ctx context.Context) (done bool, err error)
	// retryAfter returns when to try again if no message arrives; negative if unknown.
	retryAfter(ctx context.Context) (time.Duration, error)

	// These are the methods of lifecycle.Call.
	Waiting() context.Context
	Warn(error)
	Outage(error)
}

// await retries until t is done, also through outages. The error is that of t or of ctx.
func (l *Locker) await(ctx context.Context, t target) error {
	done, err := t.try(ctx)
	if done || err != nil && !l.isOutage(err) {
		return err
	}
	ctx = t.Waiting()
	w := l.newWaiter(t)
	defer w.close()
	for backoff := minBackoff; !done; {
		switch {
		case err == nil:
			if err = w.sleep(ctx); err == nil {
				backoff = minBackoff
			}
		case ctx.Err() == nil && l.isOutage(err):
			t.Outage(err)
			err = l.clk.Sleep(ctx, backoff)
			backoff = min(2*backoff, maxBackoff)
		default:
			w.giveUp(ctx)
			return lifecycle.Also(ctx.Err(), err)
		}
		if err == nil {
			done, err = t.try(ctx)
		}
	}
	if t.spec().Owner != w.spec.Owner {
		w.leaveQueue(ctx) // the release will remove only the new id from the queue
	}
	w.missedMessage()
	return nil
}

// Await waits, as Acquire does, until try reports that it is done. retryAfter returns when
// to try again if no message arrives: zero means at once, and a negative duration unknown.
// The error is that of try, of retryAfter or of ctx.
func (l *Locker) Await(
	ctx context.Context, s Spec,
	try func() (done bool, err error), retryAfter func() (time.Duration, error),
) error {
	return l.await(ctx, condition{ctx, l.keeper, s, try, retryAfter})
}

// condition is a target without a lease and without an observer.
type condition struct {
	ctx    context.Context
	keeper *lifecycle.Keeper
	s      Spec
	met    func() (bool, error)
	delay  func() (time.Duration, error)
}

func (c condition) try(context.Context) (bool, error) {
	done, err := c.met()
	if err != nil {
		return false, err
	}
	c.keeper.Reached()
	return done, nil
}

func (c condition) spec() Spec                                        { return c.s }
func (c condition) retryAfter(context.Context) (time.Duration, error) { return c.delay() }
func (c condition) Waiting() context.Context                          { return c.ctx }
func (condition) Warn(error)                                          {}
func (condition) Outage(error)                                        {}

// Special replies of PTTL.
const (
	pttlNoKey    = -2
	pttlNoExpiry = -1
)

// UntilExpired converts a reply of PTTL into a time to wait, which is negative if the key
// never expires. It adds a millisecond, because Redis keeps a key to the end of its last one.
func UntilExpired(pttl int64) time.Duration {
	switch pttl {
	case pttlNoKey:
		return 0
	case pttlNoExpiry:
		return -1
	}
	return time.Duration(pttl+1) * time.Millisecond
}
