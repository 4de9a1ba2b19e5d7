package homegrown

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// lease implements lock.Lease without lock.Grant.
type lease struct {
	locker     *locker
	claim      claim
	key, owner string
	ended      clock.Event

	mu       sync.Mutex
	deadline time.Time
	err      error
}

func (l *locker) hold(key, owner string, c claim, deadline time.Time) *lease {
	h := &lease{locker: l, claim: c, key: key, owner: owner, ended: l.Clock.NewEvent(), deadline: deadline}
	l.Clock.Go(h.expire)
	l.Clock.Go(h.renew)
	return h
}

func (h *lease) Key() string               { return h.key }
func (h *lease) Owner() string             { return h.owner }
func (h *lease) Token() (lock.Token, bool) { return 0, false }
func (h *lease) Done() <-chan struct{}     { return h.ended.Done() }

func (h *lease) Deadline() time.Time {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.deadline
}

func (h *lease) Err() error {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.err
}

func (h *lease) Release(ctx context.Context) error {
	if !h.end(lock.ErrReleased) {
		return lock.ErrNotHeld
	}
	ok, err := h.locker.sendWithRetry(ctx, h.claim.free)
	if err == nil && !ok {
		return lock.ErrNotHeld
	}
	return err
}

// end reports whether this call ended the lease.
func (h *lease) end(why error) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.err != nil {
		return false
	}
	h.err = why
	h.ended.Set()
	return true
}

func (h *lease) lose() {
	if h.end(lock.ErrLost) {
		_, _ = h.locker.sendWithRetry(context.Background(), h.claim.free)
	}
}

func (h *lease) expire() {
	for {
		left := h.Deadline().Sub(h.locker.Clock.Now())
		if left <= 0 || h.ended.Wait(context.Background(), left) == nil {
			h.lose()
			return
		}
	}
}

func (h *lease) renew() {
	request := h.claim.renew
	if h.locker.Mistake == EndlessRenewal {
		request = func(ctx context.Context) (bool, error) { return h.claim.renew(context.WithoutCancel(ctx)) }
	}
	for pause := h.locker.TTL / 3; h.ended.Wait(context.Background(), pause) != nil; {
		pause = h.locker.TTL / 3
		switch deadline, err := h.locker.prolong(context.Background(), request); {
		case errors.Is(err, lock.ErrHeld):
			h.lose()
		case err == nil || h.locker.Mistake == FailureExtends:
			h.mu.Lock()
			h.deadline = deadline
			h.mu.Unlock()
		default: // after a timeout, a whole interval would outlast the lease
			pause = h.locker.TTL / 20
		}
	}
}
