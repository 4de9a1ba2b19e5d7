package lifecycle_test

import (
	"context"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// interruptible is a Hold whose release takes effect at once and is answered after 2 s.
type interruptible struct {
	session
	gone *bool
}

func (h interruptible) Release(ctx context.Context, _ bool) error {
	_, _ = h.w.send(ctx, "release")
	wasGone := *h.gone
	*h.gone = true
	if err := clock.Real().Sleep(ctx, 2*time.Second); err != nil || !wasGone {
		return err
	}
	return lock.ErrNotHeld
}

func TestRelease_interruptible(t *testing.T) {
	for name, c := range map[string]struct {
		limit, took time.Duration
		errs        []error
		requests    string
	}{
		"in time":       {3 * time.Second, 2 * time.Second, nil, "release"},
		"interrupted":   {time.Second, time.Second, []error{lock.ErrUnknownOutcome, context.DeadlineExceeded}, "release, release"},
		"ended earlier": {0, lifecycle.Grace, []error{lock.ErrUnknownOutcome}, "release"},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, nil, func(w *world) {
				var outcomes []error
				observer := lock.ObserverFunc(func(_ context.Context, e lock.Event) {
					if e.Kind == lock.EventReleased {
						outcomes = append(outcomes, e.Err)
					}
				})
				l := w.must(w.keeper.Acquire(w.Context(), "k", lock.Request{Observer: observer}, nil, func(c *lifecycle.Call) (*lifecycle.Lease, error) {
					l := c.Start(lock.GrantInfo{Key: "k"}, interruptible{session{w}, new(bool)})
					lifecycle.Interruptible(l)
					return l, nil
				}))
				w.wantErr(l.Release(w.timeout(c.limit)), c.errs...)
				w.wantTime(c.took)
				w.wantErr(w.keeper.Close())
				w.wantLog(&w.requests, c.requests)
				if len(outcomes) != 1 || outcomes[0] != nil {
					w.Errorf("the observer heard %v, want one release without an error", outcomes)
				}
			})
		})
	}
}

func TestHandOver_sendsNothing(t *testing.T) {
	run(t, nil, func(w *world) {
		w.terms.RenewEvery = time.Second
		l := w.lease()
		w.wantErr(lock.HandOver(l))
		w.wantErr(l.Err(), lock.ErrReleased)
		w.wantErr(clock.Real().Sleep(w.Context(), time.Hour))
		w.wantErr(l.Renew(w.Context()), lock.ErrNotHeld)
		w.wantErr(lock.HandOver(l), lock.ErrNotHeld)
		w.wantErr(l.Release(w.Context()))
		w.wantErr(w.keeper.Close())
		w.wantLog(&w.requests, "grant")
		w.wantLog(&w.events, "acquired 0s, released 0s")
	})
}

func TestHandOver_refused(t *testing.T) {
	run(t, nil, func(w *world) {
		reentered := w.must(w.keeper.Acquire(w.Context(), "k", lock.Request{Owner: "A"}, nil, func(c *lifecycle.Call) (*lifecycle.Lease, error) {
			return c.Attempt(w.Context(), w, w.terms)
		}))
		foreign := struct{ lock.Lease }{w.lease()}
		for _, l := range []lock.Lease{w.sessionLease(), reentered, foreign} {
			w.wantErr(lock.HandOver(l), lock.ErrInvalid)
			w.wantErr(l.Err())
		}
		lost := w.lease()
		<-lost.Done()
		w.wantErr(lock.HandOver(lost), lock.ErrNotHeld, lock.ErrLost)
	})
}
