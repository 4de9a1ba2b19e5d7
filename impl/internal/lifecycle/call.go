package lifecycle

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Call is one Acquire or TryAcquire. It belongs to the caller's goroutine. Once its lease has ended,
// its strays belong to watchStrays.
type Call struct {
	keeper    *Keeper
	key       string
	ctx       context.Context
	observer  lock.Observer
	reentrant bool      // the caller has named an owner
	began     time.Time // set only for an observer

	waiting      context.Context // nil until the call has to wait
	stopWaiting  func()
	held         bool  // the backend's latest answer was that somebody else has the lock
	outage       error // the latest failure, until the backend answers again
	unknown      error // lock.ErrUnknownOutcome, if an abandoned request may still take the lock
	unreleased   Claim // an abandoned claim whose clean-up failed
	olderUnknown error // the value of unknown before that failure
	strays       []stray
}

// Acquire runs get as one call for a key and a request that have been validated.
// get returns a lease from [Call.Start] or [Call.Attempt], or the cause of its
// failure. Every error of Acquire names the key, and is lock.ErrNotAcquired or lock.ErrInvalid.
//
// get runs only once the server has passed its [Check]. If the check gets no answer, the call
// repeats it as long as waitsThrough accepts the error. For TryAcquire, waitsThrough is nil.
func (k *Keeper) Acquire(
	ctx context.Context, key string, req lock.Request, waitsThrough func(error) bool, get func(*Call) (*Lease, error),
) (*Lease, error) {
	if req.Fixed && req.TTL <= 0 { // zero must not mean the locker's TTL
		return nil, k.Describe("acquire", key, fmt.Errorf("%w: a fixed lease of %v", lock.ErrInvalid, req.TTL))
	}
	c := &Call{keeper: k, key: key, ctx: ctx, observer: req.Observer, reentrant: req.Owner != ""}
	c.began = c.now()
	l, err := c.run(waitsThrough, get)
	if err != nil {
		err = k.Describe("acquire", key, c.annotate(err))
		c.report(lock.EventNotAcquired, "", c.began, err)
		return nil, err
	}
	return l, nil
}

func (c *Call) run(waitsThrough func(error) bool, get func(*Call) (*Lease, error)) (*Lease, error) {
	defer c.keeper.exit()
	if !c.keeper.enter() {
		return nil, lock.ErrClosed
	}
	if err := c.ctx.Err(); err != nil {
		return nil, err
	}
	var l *Lease
	err := c.awaitCheck(waitsThrough)
	if err == nil {
		l, err = get(c)
	}
	if c.waiting != nil {
		if err != nil && c.waiting.Err() != nil && c.ctx.Err() == nil {
			err = Also(lock.ErrClosed, err)
		}
		c.stopWaiting()
	}
	if err != nil {
		return nil, err
	}
	return l, l.register()
}

// annotate adds what the call has learned to the cause of its failure.
func (c *Call) annotate(err error) error {
	if c.endedOnBusyLock(err) && !errors.Is(err, lock.ErrHeld) {
		err = fmt.Errorf("%w: %w", err, lock.ErrHeld)
	}
	err = Also(lock.ErrNotAcquired, err)
	if c.outage != nil && !errors.Is(err, c.outage) {
		err = fmt.Errorf("%w; last failure: %w", err, c.outage)
	}
	if c.unknown != nil {
		err = fmt.Errorf("%w; %w", err, c.unknown)
	}
	return err
}

// endedOnBusyLock reports whether the wait ran out while somebody else had the lock. A
// server that hangs shows only when the waiter's clean-up gets no answer.
func (c *Call) endedOnBusyLock(err error) bool {
	cleanUpFailed := c.unreleased != nil || errors.Is(err, lock.ErrUnknownOutcome)
	return c.held && !cleanUpFailed && c.ctx.Err() != nil && errors.Is(err, c.ctx.Err())
}

// Also returns err with kind in front, unless kind is nil or err already has it.
func Also(kind, err error) error {
	if kind == nil || errors.Is(err, kind) {
		return err
	}
	return fmt.Errorf("%w: %w", kind, err)
}

// Wrapf returns err after a formatted text and a colon. Nil stays nil.
func Wrapf(err error, format string, args ...any) error {
	if err == nil {
		return nil
	}
	return fmt.Errorf("%s: %w", fmt.Sprintf(format, args...), err)
}

// Waiting reports lock.EventWaiting, once. It returns the context to wait with, which
// ends with the caller's, with [Keeper.Close] and with the call.
func (c *Call) Waiting() context.Context {
	if c.waiting == nil {
		c.waiting, c.stopWaiting = c.keeper.untilClosed(c.ctx)
		c.report(lock.EventWaiting, "", c.began, nil)
	}
	return c.waiting
}

// Warn reports a problem that does not end the call.
func (c *Call) Warn(err error) { c.report(lock.EventWarning, "", c.began, err) }

// now reads the clock only if there is an observer.
func (c *Call) now() time.Time {
	if c.observer == nil {
		return time.Time{}
	}
	return c.keeper.clk.Now()
}

func (c *Call) report(kind lock.EventKind, owner string, since time.Time, err error) {
	if c.observer == nil {
		return
	}
	table, _ := c.keeper.table.Load().(string)
	c.observer.Observe(c.ctx, lock.Event{
		Kind: kind, Key: c.key, Table: table, Owner: owner, Duration: c.now().Sub(since), Err: err,
	})
}
