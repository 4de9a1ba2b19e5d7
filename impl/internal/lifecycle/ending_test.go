package lifecycle_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func TestRenew_afterLossAndRelease(t *testing.T) {
	run(t, []reply{yes, unsent}, func(w *world) {
		l := w.lease()
		<-l.Done()
		w.wantErr(l.Release(w.Context()), lock.ErrNotHeld)
		w.wantErr(l.Renew(w.Context()), lock.ErrNotHeld)
		w.wantLog(&w.requests, "grant, release")
	})
}

func TestAttempt_repeatedCleanUpEndsDoubt(t *testing.T) {
	run(t, []reply{unanswered, unsent, yes, no}, func(w *world) {
		_, err := w.call(w.Context(), func(c *lifecycle.Call) (*lifecycle.Lease, error) {
			_, _ = c.Attempt(w.Context(), w, w.terms)
			return c.Attempt(w.Context(), w, w.terms)
		})
		w.wantErr(err, lock.ErrHeld)
	})
}

func TestClose_grantCannotBeReturned(t *testing.T) {
	run(t, []reply{{after: 2 * time.Second}, unsent}, func(w *world) {
		time.AfterFunc(time.Second, func() { _ = w.keeper.Close() })
		_, err := w.try(w.Context())
		w.wantErr(err, lock.ErrClosed, lock.ErrUnknownOutcome)
	})
}

func TestClose_joinsRenewalOfLostLease(t *testing.T) {
	run(t, []reply{yes, {after: 25 * time.Second}}, func(w *world) {

		w.terms.RenewEvery = 10 * time.Second
		<-w.lease().Done()
		synctest.Wait()
		w.wantErr(w.keeper.Close())
		w.wantTime(35 * time.Second)
	})
}

func TestReleaseAs_afterClose(t *testing.T) {
	run(t, nil, func(w *world) {
		w.wantErr(w.keeper.Close())
		w.wantErr(w.keeper.ReleaseAs(w.Context(), "k", w), lock.ErrClosed)
	})
}

func TestWatch_acquiredComesFirst(t *testing.T) {
	run(t, []reply{{after: 11 * time.Second}}, func(w *world) {
		w.terms.RenewEvery = 10 * time.Second
		w.must(w.call(w.Context(), func(c *lifecycle.Call) (*lifecycle.Lease, error) {
			defer synctest.Wait()
			return c.Attempt(w.Context(), w, w.terms)
		}))
		w.wantLog(&w.events, "acquired 11s")
	})
}

func TestLost_slowObserverDoesNotDelayWork(t *testing.T) {
	run(t, nil, func(w *world) {
		defer w.keeper.Close()
		slow := lock.ObserverFunc(func(_ context.Context, e lock.Event) {
			if e.Kind == lock.EventLost {
				<-time.After(5 * time.Second)
			}
		})
		l := w.must(w.keeper.Acquire(w.Context(), "k", lock.Request{Observer: slow}, nil, func(c *lifecycle.Call) (*lifecycle.Lease, error) {
			return c.Attempt(w.Context(), w, w.terms)
		}))
		work, stop := lock.WithLease(w.Context(), l)
		defer stop()
		<-work.Done()
		w.wantTime(29 * time.Second)
	})
}
