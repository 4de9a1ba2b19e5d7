package lifecycle_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

func TestAttempt_failures(t *testing.T) {
	late := reply{after: 29 * time.Second}
	for name, tt := range map[string]struct {
		replies  []reply
		requests string
		want     []error
	}{
		"held":                   {[]reply{no}, "grant", []error{lock.ErrHeld}},
		"not sent":               {[]reply{unsent}, "grant", []error{errUnsent}},
		"cleaned up":             {[]reply{unanswered, yes}, "grant, release", []error{errUnanswered}},
		"clean-up may overtake":  {[]reply{unanswered, no}, "grant, release", []error{errUnanswered, lock.ErrUnknownOutcome}},
		"clean-up fails":         {[]reply{unanswered, unsent}, "grant, release", []error{errUnanswered, lock.ErrUnknownOutcome}},
		"too late":               {[]reply{late, no}, "grant, release", []error{lifecycle.ErrTooLate}},
		"too late and stuck":     {[]reply{late, unsent}, "grant, release", []error{lock.ErrUnknownOutcome}},
		"context ends meanwhile": {[]reply{{after: time.Hour}}, "grant, release", []error{context.DeadlineExceeded}},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, tt.replies, func(w *world) {
				_, err := w.try(w.timeout(time.Minute))
				w.wantErr(err, append(tt.want, lock.ErrNotAcquired)...)
				w.wantLog(&w.requests, tt.requests)
				w.wantLog(&w.events, "not acquired "+tt.replies[0].after.String())
			})
		})
	}
}

func TestAttempt_deadlineCountsFromSending(t *testing.T) {
	run(t, []reply{{after: 5 * time.Second}}, func(w *world) {
		l := w.lease()
		if token, ok := l.Token(); token != 7 || !ok || l.Owner() != "A" || l.Key() != "k" {
			w.Errorf("token %d, %v, owner %q, key %q", token, ok, l.Owner(), l.Key())
		}
		<-l.Done()
		w.wantTime(29 * time.Second)
		w.wantErr(l.Release(w.Context()), lock.ErrNotHeld)
		w.wantLog(&w.requests, "grant, release")
		w.wantLog(&w.events, "acquired 5s, lost 24s")
	})
}

func TestAttempt_repeatsFailedCleanUp(t *testing.T) {
	run(t, []reply{unanswered, unsent, unsent, yes, no}, func(w *world) {
		w.must(w.call(w.Context(), func(c *lifecycle.Call) (l *lifecycle.Lease, err error) {
			for range 4 {
				l, err = c.Attempt(w.Context(), w, w.terms)
			}
			return l, err
		}))
		w.wantLog(&w.requests, "grant, release, release, release, grant, grant")
	})
}

func TestAttempt_ownLateGrant(t *testing.T) {
	slowNo := reply{after: 30 * time.Second, no: true}
	for name, tt := range map[string]struct {
		replies  []reply
		requests string
	}{
		"overtaken by its clean-up": {
			[]reply{unanswered, no, no, yes, no}, "grant, release, grant, release, grant, grant",
		},
		"overtaken by its second clean-up": {
			[]reply{unanswered, unanswered, no, no}, "grant, release, release, grant, release, grant",
		},
		"a failure keeps the stray": {
			[]reply{unanswered, no, no, unsent, no}, "grant, release, grant, release, grant, release, grant",
		},
		"never arrives": {
			[]reply{unanswered, no, slowNo, no, slowNo, no, no}, "grant, release, grant, release, grant, release, grant, grant",
		},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, tt.replies, func(w *world) {
				w.must(w.call(w.Context(), func(c *lifecycle.Call) (l *lifecycle.Lease, err error) {
					for l == nil {
						l, err = c.Attempt(w.Context(), w, w.terms)
					}
					return l, err
				}))
				w.wantLog(&w.requests, tt.requests)
			})
		})
	}
}

// The first grant gets no answer, its clean-up finds nothing, and the second grant succeeds.
func TestAttempt_lateGrantAfterTheRelease(t *testing.T) {
	for name, tt := range map[string]struct {
		replies []reply
		open    time.Duration // from the release until Close
		tries   int
	}{
		"arrives at once":   {[]reply{yes}, time.Hour, 1},
		"arrives later":     {[]reply{no, no, yes}, time.Hour, 3},
		"a failure":         {[]reply{unanswered, yes}, time.Hour, 2},
		"never arrives":     {[]reply{no, no, no, no, no}, time.Hour, 5},
		"the locker closes": {[]reply{no}, time.Second, 1},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, append([]reply{unanswered, no, yes, yes}, tt.replies...), func(w *world) {
				ctx, cancel := context.WithCancel(w.Context())
				l := w.must(w.call(ctx, func(c *lifecycle.Call) (*lifecycle.Lease, error) {
					_, err := c.Attempt(ctx, struct{ *world }{w}, w.terms) // a claim with another id
					w.wantErr(err, errUnanswered)
					return c.Attempt(ctx, w, w.terms)
				}))
				cancel()
				w.wantErr(l.Release(w.Context()))
				time.Sleep(tt.open)
				w.wantErr(w.keeper.Close())
				w.wantTime(tt.open)
				time.Sleep(time.Hour)
				w.wantLog(&w.requests, "grant, release, grant, release"+strings.Repeat(", release", tt.tries))
			})
		})
	}
}

// A grant comes too late, and its withdrawal fails and then finds nothing. The same claim then gets the lock.
func TestHandOver_claimWasAStray(t *testing.T) {
	run(t, []reply{{after: 29 * time.Second}, unsent, no}, func(w *world) {
		l := w.must(w.call(w.Context(), func(c *lifecycle.Call) (*lifecycle.Lease, error) {
			_, err := c.Attempt(w.Context(), w, w.terms)
			w.wantErr(err, errUnsent)
			return c.Attempt(w.Context(), w, w.terms)
		}))
		w.wantErr(l.HandOver())
		time.Sleep(time.Hour)
		w.wantLog(&w.requests, "grant, release, release, grant")
	})
}

func TestAcquire_endedContext(t *testing.T) {
	run(t, nil, func(w *world) {
		_, err := w.call(w.timeout(0), nil)
		w.wantErr(err, lock.ErrNotAcquired, context.DeadlineExceeded)
	})
}

func TestOutage_oneWarningForEachSeries(t *testing.T) {
	run(t, nil, func(w *world) {
		_, err := w.call(w.timeout(time.Second), func(c *lifecycle.Call) (*lifecycle.Lease, error) {
			c.Outage(io.EOF)
			c.Answered()
			c.Outage(io.EOF)
			c.Outage(errUnsent)
			<-c.Waiting().Done()
			return nil, c.Waiting().Err()
		})
		w.wantErr(err, context.DeadlineExceeded, errUnsent)
		w.wantLog(&w.events, "warning 0s, warning 0s, waiting 0s, not acquired 1s")
	})
}

// lateContext has a deadline that passes some time before the context ends.
type lateContext struct {
	context.Context
	deadline time.Time
}

func (c lateContext) Deadline() (time.Time, bool) { return c.deadline, true }

func TestOutage_connectionNoticesTheDeadlineFirst(t *testing.T) {
	readTimeout := &net.OpError{Op: "read", Err: os.ErrDeadlineExceeded}
	dialTimeout := &net.OpError{Op: "dial", Err: context.DeadlineExceeded}
	held := (*lifecycle.Call).Held
	for name, tc := range map[string]struct {
		before   func(*lifecycle.Call)
		timeLeft time.Duration
		failure  error
		want     error
	}{
		"a read on a busy lock":  {held, 0, readTimeout, lock.ErrHeld},
		"a dial on a busy lock":  {held, 0, dialTimeout, lock.ErrHeld},
		"in an outage":           {func(c *lifecycle.Call) { c.Outage(io.EOF) }, 0, readTimeout, io.EOF},
		"with no earlier reason": {(*lifecycle.Call).Answered, 0, readTimeout, readTimeout},
		"before the deadline":    {held, time.Nanosecond, readTimeout, readTimeout},
		"another failure":        {held, 0, io.EOF, io.EOF},
	} {
		t.Run(name, func(t *testing.T) {
			run(t, nil, func(w *world) {
				ctx := lateContext{w.timeout(time.Second), w.start.Add(tc.timeLeft)}
				_, err := w.call(ctx, func(c *lifecycle.Call) (*lifecycle.Lease, error) {
					tc.before(c)
					c.Outage(tc.failure)
					<-c.Waiting().Done()
					return nil, c.Waiting().Err()
				})
				w.wantErr(err, context.DeadlineExceeded, tc.want)
			})
		})
	}
}

func TestLeaveFailed(t *testing.T) {
	giveUp := func(w *world, before func(*lifecycle.Call)) error {
		_, err := w.call(w.timeout(time.Second), func(c *lifecycle.Call) (*lifecycle.Lease, error) {
			before(c)
			<-c.Waiting().Done()
			c.LeaveFailed()
			return nil, c.Waiting().Err()
		})
		return err
	}
	run(t, nil, func(w *world) { // the lock was busy, but the server may have been down since
		w.wantErr(giveUp(w, (*lifecycle.Call).Held), context.DeadlineExceeded)
		w.wantLog(&w.events, "waiting 0s, warning 1s, not acquired 1s")
	})
	run(t, nil, func(w *world) { // a known outage keeps its cause
		w.wantErr(giveUp(w, func(c *lifecycle.Call) { c.Outage(io.EOF) }), context.DeadlineExceeded, io.EOF)
	})
}

func TestDisconnected(t *testing.T) {
	fresh, reached := lifecycle.NewKeeper("fresh", clock.Real()), lifecycle.NewKeeper("reached", clock.Real())
	reached.Reached()
	for _, err := range []error{&net.OpError{Op: "dial", Err: errUnsent}, &net.DNSError{}} {
		if fresh.Disconnected(err) || !reached.Disconnected(err) {
			t.Errorf("%v must count only after Reached", err)
		}
	}
	for err, want := range map[error]bool{
		fmt.Errorf("read: %w", io.EOF):                                       true,
		context.DeadlineExceeded:                                             true,
		&net.OpError{Op: "read", Err: errUnanswered}:                         true,
		&net.OpError{Op: "remote error", Err: errors.New("bad certificate")}: false,
		errors.New("wrong password"):                                         false,
		context.Canceled:                                                     false,
	} {
		if got := reached.Disconnected(err); got != want {
			t.Errorf("Disconnected(%v) = %v", err, got)
		}
	}
}
