// Package clock supports the production locks: it gives them their time, timers and goroutines. Production
// code uses [Real]; a simulator passes its own [Clock], and the same code runs in virtual time.
package clock

import (
	"context"
	"errors"
	"time"
)

// ErrTimeout is returned by the Wait methods when their limit passes. It is unrelated to
// the caller's context.
var ErrTimeout = errors.New("clock: wait limit reached")

// NoLimit returns a Wait method wait until the event happens or the context ends.
const NoLimit time.Duration = -1

// Clock tells the time, waits and starts goroutines. All methods are safe for
// concurrent use. Durations of zero or less do not wait.
type Clock interface {
	// Now returns the current time. Compare only readings of the same clock, because
	// the clocks of two processes differ.
	Now() time.Time

	// Sleep waits for d. It returns early, with the context's error, when ctx
	// ends first.
	Sleep(ctx context.Context, d time.Duration) error

	// AfterFunc calls f once, in its own goroutine, after d.
	AfterFunc(d time.Duration, f func()) Timer

	// Go runs f in its own goroutine. To wait for it, let f set an [Event].
	Go(f func())

	// NewSignal returns a [Signal] without a pending notification.
	NewSignal() Signal

	// NewEvent returns an [Event] that has not happened yet.
	NewEvent() Event

	// WithTimeout is [context.WithTimeout] measured on this clock. The returned
	// cancel function must be called, as with the original.
	WithTimeout(parent context.Context, d time.Duration) (context.Context, context.CancelFunc)
}

// Timer is a pending call made by [Clock.AfterFunc].
type Timer interface {
	// Stop prevents the call. It reports false when the call has been started
	// or stopped already; it does not wait for a started call to end.
	Stop() bool
}

// Signal wakes a waiter, like a channel with a buffer of one: a notification without a
// waiter is kept, and ends the next Wait at once.
type Signal interface {
	// Notify wakes one waiter or, without a waiter, leaves one notification.
	Notify()

	// Wait returns nil once notified, [ErrTimeout] after limit, or the
	// context's error. See [NoLimit].
	Wait(ctx context.Context, limit time.Duration) error
}

// Event is a flag that is set once and can be waited for.
type Event interface {
	// Set makes the event happen. Setting it again does nothing.
	Set()

	// IsSet reports whether the event has happened.
	IsSet() bool

	// Done is closed when the event happens. It is for callers outside impl;
	// implementations use Wait.
	Done() <-chan struct{}

	// Wait returns nil once the event has happened, [ErrTimeout] after limit,
	// or the context's error. See [NoLimit].
	Wait(ctx context.Context, limit time.Duration) error
}

// Wall returns the time of day on clk, which jumps when somebody sets the clock.
// That is clk.Now(), unless clk keeps the two apart with a method Wall() time.Time,
// as a simulated clock does.
func Wall(clk Clock) time.Time {
	if c, ok := clk.(interface{ Wall() time.Time }); ok {
		return c.Wall()
	}
	return clk.Now()
}

// Simulated reports whether clk belongs to a simulator, which says so with a method
// Simulated() bool. The servers behind such a clock have no settings to check.
func Simulated(clk Clock) bool {
	c, ok := clk.(interface{ Simulated() bool })
	return ok && c.Simulated()
}
