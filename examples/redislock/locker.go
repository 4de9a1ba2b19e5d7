// Package redislock wraps github.com/bsm/redislock as a lock.Locker, so that breaktest can
// search it. The library sends every request; the wrapper does the waiting, because the
// library's retries use a time.Ticker.
package redislock

import (
	"context"
	"errors"
	"time"

	bsm "github.com/bsm/redislock"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Locker keeps the lock NAME in the key "lock:NAME". Its leases last for TTL and are not
// renewed. It ignores the options of a call.
type Locker struct {
	Client *bsm.Client
	Clock  clock.Clock // clock.Real() in production
	TTL    time.Duration
}

// Acquire polls until it gets the lock or ctx ends.
func (l *Locker) Acquire(ctx context.Context, name string, _ ...lock.Option) (lock.Lease, error) {
	for {
		lease, err := l.TryAcquire(ctx, name)
		if err == nil {
			return lease, nil
		}
		if ended := l.Clock.Sleep(ctx, l.TTL/10); ended != nil {
			return nil, errors.Join(err, ended)
		}
	}
}

// TryAcquire makes one attempt.
func (l *Locker) TryAcquire(ctx context.Context, name string, _ ...lock.Option) (lock.Lease, error) {
	ctx, cancel := l.Clock.WithTimeout(ctx, l.TTL/3) // or Obtain sets a deadline in real time
	defer cancel()
	deadline := l.Clock.Now().Add(l.TTL)
	held, err := l.Client.Obtain(ctx, "lock:"+name, l.TTL, nil)
	switch {
	case errors.Is(err, bsm.ErrNotObtained):
		return nil, errors.Join(lock.ErrNotAcquired, lock.ErrHeld)
	case err != nil:
		return nil, errors.Join(lock.ErrNotAcquired, lock.ErrUnknownOutcome, err)
	case !l.Clock.Now().Before(deadline): // the process was paused
		return nil, lock.ErrNotAcquired
	}
	return &lease{lock.NewGrant(l.Clock, lock.GrantInfo{Key: name, Owner: held.Token(), Deadline: deadline}), l, held}, nil
}

type lease struct {
	*lock.Grant
	locker *Locker
	held   *bsm.Lock
}

func (h *lease) Release(ctx context.Context) error {
	if !h.End(lock.ErrReleased) {
		return lock.ErrNotHeld
	}
	ctx, cancel := h.locker.Clock.WithTimeout(ctx, h.locker.TTL/3)
	defer cancel()
	err := h.held.Release(ctx)
	if errors.Is(err, bsm.ErrLockNotHeld) {
		return lock.ErrNotHeld
	}
	return err
}
