// Package twin runs the plain locks in virtual time. Its package locks has a generated copy of each
// file, which calls the functions of this package in place of package time, go and select.
//
// Each function finds its clock in ctx, which must descend from the context that [Locker] passes to
// the lock's Do. After a change to a plain lock or to a diff, run
//
//	go generate ./sim/internal/twin
package twin

//go:generate go test ../../../internal/dev/twins -update
//go:generate go test ../../script -run TestReferenceIsUpToDate -update

import (
	"context"
	"reflect"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// ErrHeld and ErrLost replace the errors of the same names in every twin.
var ErrHeld, ErrLost = lock.ErrHeld, lock.ErrLost

// callKey is the context key of the *call that the lock's code runs in.
type callKey struct{}

func callOf(ctx context.Context) *call { return ctx.Value(callKey{}).(*call) }

// Now replaces time.Now.
func Now(ctx context.Context) time.Time { return callOf(ctx).clk.Now() }

// UnixMilli replaces time.Now().UnixMilli, which jumps when somebody sets the clock.
func UnixMilli(ctx context.Context) int64 { return clock.Wall(callOf(ctx).clk).UnixMilli() }

// Until replaces time.Until.
func Until(ctx context.Context, t time.Time) time.Duration { return t.Sub(Now(ctx)) }

// Text replaces rand.Text with a readable owner id, such as A#1.
func Text(ctx context.Context) string { return callOf(ctx).newOwner() }

// Go replaces a go statement whose arguments have been evaluated.
func Go(ctx context.Context, f any, args ...any) {
	var in []reflect.Value
	for _, arg := range args {
		in = append(in, reflect.ValueOf(arg))
	}
	callOf(ctx).clk.Go(func() { reflect.ValueOf(f).Call(in) })
}

// WithTimeout replaces context.WithTimeout.
func WithTimeout(ctx context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	return callOf(ctx).clk.WithTimeout(ctx, d)
}

// WithDeadlineCause replaces context.WithDeadlineCause.
func WithDeadlineCause(ctx context.Context, t time.Time, cause error) (context.Context, context.CancelFunc) {
	return WithTimeoutCause(ctx, Until(ctx, t), cause)
}

// WithTimeoutCause replaces context.WithTimeoutCause. After the timeout, Err is context.Canceled
// instead of context.DeadlineExceeded; the locks read only the cause.
func WithTimeoutCause(ctx context.Context, d time.Duration, cause error) (context.Context, context.CancelFunc) {
	inner, cancel := context.WithCancelCause(ctx)
	limited := deadlineContext{inner, Now(ctx).Add(d)}
	if d <= 0 {
		cancel(cause)
		return limited, func() {}
	}
	timer := callOf(ctx).clk.AfterFunc(d, func() { cancel(cause) })
	return limited, func() {
		timer.Stop()
		cancel(nil)
	}
}

// deadlineContext reports a deadline in the time of its process.
type deadlineContext struct {
	context.Context
	deadline time.Time
}

func (c deadlineContext) Deadline() (time.Time, bool) { return c.deadline, true }

// Timer replaces the time.Timer of time.AfterFunc. A lock has one at most, which ends its lease, so
// the trace shows its time as the holder's deadline.
type Timer struct {
	clock.Timer
	call *call
	f    func()
}

// AfterFunc replaces time.AfterFunc.
func AfterFunc(ctx context.Context, d time.Duration, f func()) *Timer {
	t := &Timer{call: callOf(ctx), f: f}
	t.start(d)
	return t
}

// Reset makes the timer fire after d.
func (t *Timer) Reset(d time.Duration) {
	t.Stop()
	t.start(d)
}

func (t *Timer) start(d time.Duration) {
	t.Timer, t.call.expiry = t.call.clk.AfterFunc(d, t.f), t.call.clk.Now().Add(d)
}

// Moment stands in for the channel of time.After. Only [Select] can wait for it.
type Moment time.Time

// After replaces time.After.
func After(ctx context.Context, d time.Duration) Moment { return Moment(Now(ctx).Add(d)) }

// Select replaces a select statement whose cases only wait, each for a channel or a [Moment]. It
// returns the index of the first that is ready.
func Select(ctx context.Context, cases ...any) int {
	limit, timer := clock.NoLimit, -1
	for i, c := range cases {
		if moment, ok := c.(Moment); ok {
			if d := max(Until(ctx, time.Time(moment)), 0); timer < 0 || d < limit {
				limit, timer = d, i
			}
		}
	}
	ready := &selection{Context: ctx, cases: cases, chosen: -1}
	if callOf(ctx).clk.NewEvent().Wait(ready, limit) == clock.ErrTimeout {
		return timer
	}
	return ready.chosen
}

// Closed returns the value that a case of [Select] receives from a channel. The simulated clients
// close their channels and never send on them, so that is the zero value.
func Closed[T any](<-chan T) (zero T) { return zero }

// selection is a context that ends once a channel is ready. The kernel calls Err after each task
// of the process has run, so only such a task may make a channel ready.
type selection struct {
	context.Context
	cases  []any
	chosen int
}

var never = make(chan struct{})

// Done is not nil, which tells the kernel that the context can end.
func (s *selection) Done() <-chan struct{} { return never }

func (s *selection) Err() error {
	for i := 0; i < len(s.cases) && s.chosen < 0; i++ {
		if channel := reflect.ValueOf(s.cases[i]); channel.Kind() == reflect.Chan {
			if received, sent := channel.TryRecv(); sent {
				panic("a twin cannot receive values")
			} else if received.IsValid() {
				s.chosen = i
			}
		}
	}
	if s.chosen < 0 {
		return nil
	}
	return context.Canceled
}
