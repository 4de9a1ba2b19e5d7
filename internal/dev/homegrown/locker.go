package homegrown

import (
	"context"
	"crypto/rand"
	"errors"
	"strconv"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Config configures a lock on any store.
type Config struct {
	Clock   clock.Clock
	TTL     time.Duration
	Mistake Mistake
}

// request reports whether the store has, or had, the lock for this owner. It can be repeated.
type request func(context.Context) (bool, error)

// claim is one owner's requests for one key.
type claim struct {
	take, renew, free request
	withdraw          request // after a failed attempt; nil means free
}

type locker struct {
	Config
	claim func(key, owner string) claim
}

func (l *locker) Acquire(ctx context.Context, key string, _ ...lock.Option) (lock.Lease, error) {
	return l.acquire(ctx, key, func(error) error { return l.Clock.Sleep(ctx, l.TTL/10) })
}

func (l *locker) TryAcquire(ctx context.Context, key string, _ ...lock.Option) (lock.Lease, error) {
	return l.acquire(ctx, key, func(why error) error { return why })
}

// acquire repeats the request until it is granted or pause fails.
func (l *locker) acquire(ctx context.Context, key string, pause func(why error) error) (lock.Lease, error) {
	owner := rand.Text()
	if l.Mistake == OwnerFromClock {
		owner = strconv.FormatInt(l.Clock.Now().UnixMilli(), 10)
	}
	c := l.claim(key, owner)
	for {
		deadline, err := l.prolong(ctx, c.take)
		if err == nil {
			return l.hold(key, owner, c, deadline), nil
		}
		if err = pause(err); err != nil {
			return nil, errors.Join(lock.ErrNotAcquired, err, l.giveUp(c))
		}
	}
}

// prolong sends a request that starts a full TTL and returns the holder's deadline.
func (l *locker) prolong(ctx context.Context, r request) (time.Time, error) {
	from := l.Clock.Now()
	ok, err := l.send(ctx, r)
	if l.Mistake == DeadlineFromReply {
		from = l.Clock.Now()
	}
	deadline := from.Add(l.TTL - l.TTL/50)
	switch {
	case err != nil:
	case !ok:
		err = lock.ErrHeld
	case !l.Clock.Now().Before(deadline):
		err = context.DeadlineExceeded
	}
	return deadline, err
}

func (l *locker) send(ctx context.Context, r request) (bool, error) {
	ctx, cancel := l.Clock.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	return r(ctx)
}

func (l *locker) giveUp(c claim) error {
	if c.withdraw == nil {
		c.withdraw = c.free
	}
	_, err := l.sendWithRetry(context.Background(), c.withdraw)
	return err
}

// sendWithRetry sends a request and, if it fails, keeps repeating it in the background.
func (l *locker) sendWithRetry(ctx context.Context, r request) (bool, error) {
	ok, err := l.send(ctx, r)
	if err != nil {
		l.Clock.AfterFunc(l.TTL/10, func() { _, _ = l.sendWithRetry(context.Background(), r) })
		return false, errors.Join(lock.ErrUnknownOutcome, err)
	}
	return ok, nil
}
