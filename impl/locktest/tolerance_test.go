package locktest

import (
	"context"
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

// checkHooked returns the result of one check on hooked lockers.
func checkHooked(t *testing.T, name string, before beforeAcquire) (err error) {
	s := suite(none, everything)
	start := s.Start
	var calls atomic.Int32
	s.Start = func(t *testing.T) Backend {
		backend := start(t)
		connect := backend.Client
		backend.Client = func(t *testing.T) (lock.Locker, func()) {
			l, crash := connect(t)
			return hooked{l, func(r lock.Request) { before(t, calls.Add(1), r) }}, crash
		}
		return backend
	}
	synctest.Test(t, func(t *testing.T) { err = find(t, name).on(t, s) })
	return err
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
