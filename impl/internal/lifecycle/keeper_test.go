package lifecycle_test

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func TestClose_releasesInParallel(t *testing.T) {
	slow := reply{after: time.Second, err: errUnanswered}
	run(t, []reply{yes, yes, yes, slow, slow, no}, func(w *world) {
		leases := []*lifecycle.Lease{w.lease(), w.lease(), w.lease()}
		w.wantErr(w.keeper.Close(), lock.ErrUnknownOutcome)
		w.wantTime(time.Second)
		w.wantErr(w.keeper.Close())
		for _, l := range leases {
			w.wantErr(l.Err(), lock.ErrLost, lock.ErrClosed)
			w.wantErr(l.Renew(w.Context()), lock.ErrNotHeld, lock.ErrLost, lock.ErrClosed)
			w.wantErr(l.Release(w.Context()), lock.ErrNotHeld, lock.ErrLost, lock.ErrClosed)
		}
		_, err := w.try(w.Context())
		w.wantErr(err, lock.ErrNotAcquired, lock.ErrClosed)
		w.wantLog(&w.requests, "grant, grant, grant, release, release, release")
	})
}

func TestClose_endsWaits(t *testing.T) {
	run(t, nil, func(w *world) {
		var calls sync.WaitGroup
		for _, delay := range []time.Duration{0, time.Second} { // waits from before and after Close
			calls.Go(func() {
				_, err := w.call(w.Context(), func(c *lifecycle.Call) (*lifecycle.Lease, error) {
					time.Sleep(delay)
					<-c.Waiting().Done()
					return nil, c.Waiting().Err()
				})
				w.wantErr(err, lock.ErrNotAcquired, lock.ErrClosed)
			})
		}
		synctest.Wait()
		w.wantErr(w.keeper.Close())
		w.wantTime(time.Second)
		calls.Wait()
	})
}

func TestClose_duringGrant(t *testing.T) {
	run(t, []reply{{after: 2 * time.Second}}, func(w *world) {
		time.AfterFunc(time.Second, func() { _ = w.keeper.Close() })
		_, err := w.try(w.Context())
		w.wantErr(err, lock.ErrNotAcquired, lock.ErrClosed)
		w.wantLog(&w.requests, "grant, release")
		w.wantLog(&w.events, "not acquired 2s")
	})
}

func TestClose_racesWithRelease(t *testing.T) {
	for range 100 {
		run(t, nil, func(w *world) {
			l := w.sessionLease()
			go func() { _ = l.Release(context.Background()) }()
			w.wantErr(w.keeper.Close())
			w.wantLog(&w.requests, "release lost=false")
		})
	}
}
