package lifecycle_test

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func TestRelease_answers(t *testing.T) {
	for name, tt := range map[string]struct {
		resend  bool
		replies []reply
		want    error
	}{
		"released":                 {false, []reply{yes}, nil},
		"gone":                     {false, []reply{no}, lock.ErrNotHeld},
		"not sent":                 {true, []reply{unsent}, errUnsent},
		"no answer":                {false, []reply{unanswered}, lock.ErrUnknownOutcome},
		"only the answer was lost": {true, []reply{unanswered, no}, nil},
		"may have expired":         {true, []reply{unanswered, {no: true, after: time.Minute}}, lock.ErrNotHeld},
		"second request not sent":  {true, []reply{unanswered, unsent}, lock.ErrUnknownOutcome},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, append([]reply{yes}, tt.replies...), func(w *world) {
				w.terms.Resend = tt.resend
				l := w.lease()
				w.wantErr(l.Release(w.Context()), tt.want)
				w.wantErr(l.Err(), lock.ErrReleased)
				w.wantErr(l.Renew(w.Context()), lock.ErrNotHeld)
				w.wantLog(&w.requests, "grant"+strings.Repeat(", release", len(tt.replies)))
			})
		})
	}
}

func TestRelease_againAfterFailure(t *testing.T) {
	run(t, []reply{yes, unsent}, func(w *world) {
		l := w.lease()
		w.wantErr(l.Release(w.Context()), errUnsent)
		w.wantErr(l.Release(w.Context()))
		w.wantLog(&w.events, "acquired 0s, released 0s")
	})
}

func TestRelease_contextEnds(t *testing.T) {
	for timeout, returns := range map[time.Duration]time.Duration{0: lifecycle.Grace, time.Second: time.Second} {
		run(t, []reply{yes, {after: 5 * time.Second}}, func(w *world) {
			w.wantErr(w.lease().Release(w.timeout(timeout)), lock.ErrUnknownOutcome, context.DeadlineExceeded)
			w.wantTime(returns)
			w.wantErr(w.keeper.Close())
			w.wantTime(5 * time.Second)
			w.wantLog(&w.requests, "grant, release")
		})
	}
}

func TestRelease_waitsForRenewal(t *testing.T) {
	run(t, []reply{yes, {after: 5 * time.Second}}, func(w *world) {
		w.terms.RenewEvery = 10 * time.Second
		l := w.lease()
		time.Sleep(11 * time.Second)
		w.wantErr(l.Release(w.Context()))
		w.wantTime(15 * time.Second)
		w.wantLog(&w.requests, "grant, renew, release")
	})
}

func TestRelease_deadlinePassedUnnoticed(t *testing.T) {
	run(t, nil, func(w *world) {
		l := w.sessionLease()
		time.Sleep(time.Minute)
		for range 2 {
			w.wantErr(l.Release(w.Context()), lock.ErrNotHeld)
		}
		w.wantLog(&w.requests, "release lost=true")
		w.wantLog(&w.events, "acquired 0s, lost 1m0s")
	})
}

func TestReleaseAs_answers(t *testing.T) {
	run(t, []reply{yes, no, unsent, unanswered}, func(w *world) {
		for _, want := range []error{nil, lock.ErrNotHeld, errUnsent, lock.ErrUnknownOutcome} {
			w.wantErr(w.keeper.ReleaseAs(w.Context(), "k", w), want)
		}
	})
}

func TestRenew_byHand(t *testing.T) {
	run(t, []reply{yes, {after: time.Second}, unanswered}, func(w *world) {
		l := w.lease()
		time.Sleep(10 * time.Second)
		w.wantErr(l.Renew(w.Context()))
		w.wantErr(l.Renew(w.Context()), errUnanswered)
		<-l.Done()
		w.wantTime(39 * time.Second)
	})
}

func TestRenew_inBackground(t *testing.T) {
	run(t, []reply{yes, {after: time.Second}, unanswered, no}, func(w *world) {
		w.terms.RenewEvery = 8 * time.Second
		<-w.lease().Done()
		w.wantLog(&w.events, "acquired 0s, renewed 1s, renewal failed 0s, renewal failed 0s, lost 18s")
	})
}

func TestRenew_lateSuccessIsUndone(t *testing.T) {
	run(t, []reply{yes, {after: 40 * time.Second}}, func(w *world) {
		w.wantErr(w.lease().Renew(w.Context()), lock.ErrNotHeld)
		w.wantLog(&w.requests, "grant, renew, release")
		w.wantLog(&w.events, "acquired 0s, lost 29s")
	})
}

func TestRenew_sessionExpired(t *testing.T) {
	run(t, []reply{{err: lock.ErrSessionExpired}}, func(w *world) {
		l := w.sessionLease()
		w.wantErr(l.Renew(w.Context()), lock.ErrNotHeld, lock.ErrSessionExpired)
		w.wantErr(l.Renew(w.Context()), lock.ErrNotHeld)
		w.wantErr(l.Err(), lock.ErrSessionExpired)
	})
}
