package lifecycle_test

import (
	"context"
	"errors"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

var errSetting = errors.New("a bad setting")

// checkWith sets a check that takes the next reply: "no" refuses, "yes" warns.
func (w *world) checkWith() {
	w.keeper.SetCheck(func(ctx context.Context) (lifecycle.Verdict, error) {
		ok, err := w.send(ctx, "check")
		if !ok {
			return lifecycle.Verdict{Refusal: errSetting}, err
		}
		return lifecycle.Verdict{Warnings: []error{errSetting}}, nil
	})
}

func TestCheckServer_warnsOnce(t *testing.T) {
	run(t, nil, func(w *world) {
		w.checkWith()
		w.wantErr(w.keeper.CheckServer(w.Context())) // as lock.Open does, without an observer
		w.lease()
		w.lease()
		w.wantLog(&w.requests, "check, grant, grant")
		w.wantLog(&w.events, "warning 0s, acquired 0s, acquired 0s")
	})
}

func TestCheckServer_refusalIsNotRemembered(t *testing.T) {
	run(t, []reply{no}, func(w *world) {
		w.checkWith()
		_, err := w.try(w.Context())
		w.wantErr(err, lock.ErrNotAcquired, lock.ErrUnsafeServer, errSetting)
		w.lease()
		w.wantLog(&w.requests, "check, check, grant")
	})
}

func TestCheckServer_unanswered(t *testing.T) {
	isOutage := func(err error) bool { return errors.Is(err, errUnanswered) }
	for name, c := range map[string]struct {
		waitsThrough func(error) bool
		replies      []reply
		requests     string
		want         []error
	}{
		"a try fails":          {nil, []reply{unanswered}, "check", []error{errUnanswered}},
		"a waiter asks again":  {isOutage, []reply{unanswered, unanswered}, "check, check, check, grant", nil},
		"and may be refused":   {isOutage, []reply{unanswered, no}, "check, check", []error{lock.ErrUnsafeServer}},
		"a final error counts": {isOutage, []reply{unanswered, unsent}, "check, check", []error{errUnsent}},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, c.replies, func(w *world) {
				w.checkWith()
				w.waitsThrough = c.waitsThrough
				_, err := w.try(w.Context())
				w.wantErr(err, c.want...)
				w.wantLog(&w.requests, c.requests)
			})
		})
	}
}

func TestCheckServer_closeEndsTheWait(t *testing.T) {
	run(t, nil, func(w *world) {
		w.keeper.SetCheck(func(context.Context) (lifecycle.Verdict, error) { return lifecycle.Verdict{}, errUnanswered })
		w.waitsThrough = func(error) bool { return true }
		time.AfterFunc(time.Minute, func() { _ = w.keeper.Close() })
		_, err := w.try(w.Context())
		w.wantErr(err, lock.ErrClosed, errUnanswered)
		w.wantLog(&w.requests, "")
	})
}

// checkFor sets a check that passes after d, unless its context ends first.
func (w *world) checkFor(d time.Duration) {
	w.keeper.SetCheck(func(ctx context.Context) (lifecycle.Verdict, error) {
		return lifecycle.Verdict{}, clock.Real().Sleep(ctx, d)
	})
}

func TestCheckServer_outlivesShortCalls(t *testing.T) {
	run(t, nil, func(w *world) {
		w.checkFor(320 * time.Millisecond)
		_, err := w.try(w.timeout(200 * time.Millisecond))
		w.wantErr(err, context.DeadlineExceeded)
		w.must(w.try(w.timeout(200 * time.Millisecond)))
		w.wantTime(320 * time.Millisecond)
	})
}

func TestCheckServer_closeEndsTheCheck(t *testing.T) {
	run(t, nil, func(w *world) {
		w.checkFor(time.Hour)
		time.AfterFunc(time.Second, func() { _ = w.keeper.Close() })
		_, err := w.try(w.Context())
		w.wantErr(err, lock.ErrClosed)
		w.wantErr(w.keeper.Close())
		w.wantErr(w.keeper.CheckServer(w.Context()), lock.ErrClosed)
		w.wantTime(time.Second)
	})
}

func TestCheckServer_manyFirstCalls(t *testing.T) {
	for _, c := range []struct {
		name   string
		answer error
		checks int32
		took   time.Duration
	}{
		{"one asks for all", nil, 1, time.Second},
		{"a mute server costs one timeout", errUnanswered, 1, time.Second},
	} {
		t.Run(c.name, func(t *testing.T) {
			run(t, nil, func(w *world) {
				var checks atomic.Int32
				w.keeper.SetCheck(func(ctx context.Context) (lifecycle.Verdict, error) {
					checks.Add(1)
					return lifecycle.Verdict{}, errors.Join(clock.Real().Sleep(ctx, time.Second), c.answer)
				})
				var calls sync.WaitGroup
				for range 20 {
					calls.Go(func() { w.wantErr(w.keeper.CheckServer(w.Context()), c.answer) })
				}
				calls.Wait()
				w.wantTime(c.took)
				if checks.Load() != c.checks {
					w.Errorf("%d checks, want %d", checks.Load(), c.checks)
				}
			})
		})
	}
}

func TestAcquire_waitRunsOut(t *testing.T) {
	for name, outage := range map[string]bool{"busy lock": false, "outage": true} {
		t.Run(name, func(t *testing.T) {
			run(t, []reply{no}, func(w *world) {
				ctx := w.timeout(time.Second)
				_, err := w.call(ctx, func(c *lifecycle.Call) (*lifecycle.Lease, error) {
					_, _ = c.Attempt(ctx, w, w.terms)
					if outage {
						c.Outage(errUnanswered)
					}
					<-ctx.Done()
					return nil, ctx.Err()
				})
				if outage {
					w.wantErr(err, context.DeadlineExceeded, errUnanswered)
				} else {
					w.wantErr(err, context.DeadlineExceeded, lock.ErrHeld)
				}
			})
		})
	}
}
