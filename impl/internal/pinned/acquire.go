package pinned

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/internal/sqlengine"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

const (
	// maxTries limits how often TryAcquire retries an undecided attempt.
	maxTries = 4
	// The pauses between attempts that fail early.
	pauseMin, pauseMax = 10 * time.Millisecond, 500 * time.Millisecond
)

// call is one Acquire or TryAcquire.
type call struct {
	*lifecycle.Call
	locker  *Locker
	key     string
	lease   *Lease // set by the attempt that succeeds
	unknown error  // set if an abandoned session may have the lock
	warned  bool
}

// Acquire implements lock.Locker. The lease is a [*Lease].
func (l *Locker) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.run(ctx, key, lock.NewRequest(opts...), l.isOutage, (*call).wait)
}

// TryAcquire implements lock.Locker. The lease is a [*Lease].
func (l *Locker) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.run(ctx, key, lock.NewRequest(opts...), nil, (*call).try)
}

func (l *Locker) run(
	ctx context.Context, key string, req lock.Request, waitsThrough func(error) bool, get func(*call, context.Context) error,
) (lock.Lease, error) {
	if err := validate(key, req); err != nil {
		return nil, l.keeper.Describe("acquire", key, err)
	}
	c := &call{locker: l, key: key}
	_, err := l.keeper.Acquire(ctx, key, req, waitsThrough, func(life *lifecycle.Call) (*lifecycle.Lease, error) {
		c.Call = life
		if err := get(c, ctx); err != nil {
			return nil, appendErr(appendErr(err, ctx.Err()), c.unknown)
		}
		return c.lease.life, nil
	})
	if err != nil {
		return nil, err
	}
	return c.lease, nil
}

func validate(key string, r lock.Request) error {
	switch {
	case r.Owner != "":
		return fmt.Errorf("%w: this lock is not reentrant, so it takes no owner", lock.ErrInvalid)
	case r.TTL != 0 || r.Fixed:
		return fmt.Errorf("%w: this lock lasts as long as its connection, so it takes no lease time", lock.ErrInvalid)
	}
	return sqlengine.CheckName("key", key)
}

// appendErr appends more to err, unless more is nil or err already contains it.
func appendErr(err, more error) error {
	if more == nil || errors.Is(err, more) {
		return err
	}
	return fmt.Errorf("%w; %w", err, more)
}

func (c *call) try(ctx context.Context) error {
	for tries := 1; ; tries++ {
		if err := c.attempt(ctx, 0); !errors.Is(err, ErrRetry) || tries == maxTries {
			return err
		}
	}
}

// wait blocks in the database for one Slice at a time. An endless wait would look the
// same as a server that hangs.
func (c *call) wait(ctx context.Context) error {
	cfg := &c.locker.cfg
	slice, pause := cfg.Slice, pauseMin
	if cfg.TryFirst {
		slice = 0
	}
	for ; ; slice = cfg.Slice {
		began := cfg.Clock.Now()
		err := c.attempt(ctx, slice)
		if err == nil || !c.retryable(ctx, err) {
			return err
		}
		ctx = c.Waiting()
		if cfg.Clock.Now().Sub(began) < slice/2 {
			_ = cfg.Clock.Sleep(ctx, pause) // ctx is checked below
			pause = min(2*pause, pauseMax)
		}
		if err := ctx.Err(); err != nil {
			return err
		}
	}
}

// retryable reports whether a waiter should retry after err, and records the reason.
func (c *call) retryable(ctx context.Context, err error) bool {
	switch {
	case errors.Is(err, lock.ErrHeld):
		c.Held()
	case errors.Is(err, ErrRowMissing), errors.Is(err, errTooLate):
		c.Outage(err)
	case errors.Is(err, ErrRetry):
		c.Answered()
	case ctx.Err() == nil && c.locker.isOutage(err):
		c.Outage(err)
	default:
		return false
	}
	return true
}

func (l *Locker) isOutage(err error) bool {
	return l.cfg.Dialect.Class(err).Transient() || sqlengine.Outage(l.keeper, l.cfg.Dialect, err)
}

func (c *call) warn() {
	if warning := c.locker.cfg.Warning; warning != nil && !c.warned && warning() != nil {
		c.warned = true
		c.Warn(warning())
	}
}
