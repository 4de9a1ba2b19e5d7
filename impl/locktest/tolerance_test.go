package locktest

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// beforeAcquire is called with the number of the Acquire call, counted over all clients from 1.
type beforeAcquire func(t *testing.T, call int32, r lock.Request)

// hooked is a correct locker that calls before at the start of each Acquire.
type hooked struct {
	lock.Locker
	before func(lock.Request)
}

func (h hooked) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	h.before(lock.NewRequest(opts...))
	return h.Locker.Acquire(ctx, key, opts...)
}

// checkWrapped returns the result of one check on correct lockers that wrap has changed.
func checkWrapped(t *testing.T, name string, wrap func(*testing.T, lock.Locker, Backend) lock.Locker) (err error) {
	s := suite(none, everything)
	start := s.Start
	s.Start = func(t *testing.T) Backend {
		plain := start(t)
		wrapped := plain
		wrapped.Client = func(t *testing.T) (lock.Locker, func()) {
			l, crash := plain.Client(t)
			return wrap(t, l, plain), crash
		}
		return wrapped
	}
	synctest.Test(t, func(t *testing.T) { err = find(t, name).on(t, s) })
	return err
}

// checkHooked returns the result of one check on hooked lockers.
func checkHooked(t *testing.T, name string, before beforeAcquire) error {
	var calls atomic.Int32
	return checkWrapped(t, name, func(t *testing.T, l lock.Locker, _ Backend) lock.Locker {
		return hooked{l, func(r lock.Request) { before(t, calls.Add(1), r) }}
	})
}

func TestGoroutines_lateConnection(t *testing.T) {
	err := checkHooked(t, "goroutines end with their leases", func(t *testing.T, call int32, _ lock.Request) {
		if call == 90 { // in the first batch after the warm-up
			for range 20 {
				go func() { <-t.Context().Done() }()
			}
		}
	})
	if err != nil {
		t.Error(err)
	}
}

func TestCallEvents_waitOnAFreeLock(t *testing.T) {
	for after, accepted := range map[time.Duration]bool{time.Millisecond: false, time.Second: true} {
		err := checkHooked(t, "calls and releases are reported", func(_ *testing.T, call int32, r lock.Request) {
			if call == 1 {
				report(r, lock.Event{Kind: lock.EventWaiting, Key: key, Duration: after})
			}
		})
		if (err == nil) != accepted {
			t.Errorf("a wait reported after %v: %v, want accepted = %v", after, err, accepted)
		}
	}
}

// straying is a locker whose failed Acquire leaves a request behind, and adds admits to its error.
type straying struct {
	lock.Locker
	leaveRequest func()
	admits       error
}

func (s straying) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	lease, err := s.Locker.Acquire(ctx, key, opts...)
	if err != nil {
		s.leaveRequest()
		return nil, errors.Join(err, s.admits)
	}
	return lease, nil
}

func TestCancelledWait_strayRequest(t *testing.T) {
	for admits, accepted := range map[error]bool{nil: false, lock.ErrUnknownOutcome: true} {
		err := checkWrapped(t, "a wait that is cancelled leaves nothing", func(t *testing.T, l lock.Locker, b Backend) lock.Locker {
			return straying{l, func() {
				stray, crash := b.Client(t)
				go func() {
					_, _ = stray.Acquire(t.Context(), key)
					crash() // so that the grant stays until it expires
				}()
				synctest.Wait()
			}, admits}
		})
		if (err == nil) != accepted {
			t.Errorf("a waiter that admits %v: %v, want accepted = %v", admits, err, accepted)
		}
	}
}
