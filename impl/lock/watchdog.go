package lock

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// Renewal configures a [Watchdog].
type Renewal struct {
	// From is when the successful acquire request was sent; zero means now. The
	// first renewal is due at From + Every.
	From time.Time
	// Every is the time between sending a successful renewal and sending the next. A third
	// of the TTL is usual, which leaves time to retry a failure.
	Every time.Duration
	// Retry is the pause after a transient failure; zero or less means a quarter of Every.
	Retry time.Duration
	// Timeout bounds one renewal request.
	Timeout time.Duration
	// Renew sends one renewal and returns the new local deadline, counted from
	// before the request was sent. An error that is [ErrNotHeld] or
	// [ErrSessionExpired] is final; any other one is retried while the lease
	// lasts.
	Renew func(ctx context.Context) (time.Time, error)
}

// Watchdog renews one lease in the background until it is stopped or the lease
// ends. It belongs to that lease alone and never starts again. Between renewals it
// is only a timer, so a short hold costs no goroutine.
type Watchdog struct {
	clk   clock.Clock
	grant *Grant
	cfg   Renewal

	mu       sync.Mutex
	stopped  bool
	timer    clock.Timer
	cancel   context.CancelFunc // of the latest request
	answered clock.Event        // of the latest request; nil before the first
}

// StartWatchdog starts to renew grant. Stop must be called before the release
// request is sent: otherwise a renewal could arrive after the release.
func StartWatchdog(clk clock.Clock, grant *Grant, cfg Renewal) *Watchdog {
	if cfg.Retry <= 0 {
		cfg.Retry = max(cfg.Every/4, time.Millisecond)
	}
	if cfg.From.IsZero() {
		cfg.From = clk.Now()
	}
	w := &Watchdog{clk: clk, grant: grant, cfg: cfg}
	w.schedule(cfg.From.Add(cfg.Every), w.first)
	grant.OnEnd(w.halt)
	return w
}

// Stop ends the renewal and waits until no request is in flight. It may
// be called more than once, and on nil.
func (w *Watchdog) Stop() {
	if w == nil {
		return
	}
	w.halt() // from here on nothing writes the fields below
	if w.answered != nil {
		w.cancel()
		_ = w.answered.Wait(context.Background(), clock.NoLimit) // the request has a limit
	}
}

// halt prevents further renewals.
func (w *Watchdog) halt() {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.stopped {
		w.stopped = true
		w.timer.Stop()
	}
}

func (w *Watchdog) schedule(due time.Time, renew func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.stopped {
		w.timer = w.clk.AfterFunc(due.Sub(w.clk.Now()), renew)
	}
}

// first sends the first renewal. Only a virtual clock is exactly on time; there a
// release that is due at the same instant runs first and saves the request.
func (w *Watchdog) first() {
	if w.clk.Now().Equal(w.cfg.From.Add(w.cfg.Every)) {
		w.clk.Go(w.renew)
		return
	}
	w.renew()
}

// renew sends one renewal and schedules the next.
func (w *Watchdog) renew() {
	ctx, cancel := w.clk.WithTimeout(context.Background(), w.cfg.Timeout)
	defer cancel()
	answered := w.clk.NewEvent()
	defer answered.Set()
	if !w.begin(cancel, answered) {
		return
	}
	sent := w.clk.Now()
	deadline, err := w.cfg.Renew(ctx)
	if reason := endReason(err); reason != nil {
		w.grant.End(reason)
	} else if err != nil {
		w.schedule(w.clk.Now().Add(w.cfg.Retry), w.renew)
	} else if w.grant.Extend(deadline) {
		w.schedule(sent.Add(w.cfg.Every), w.renew)
	}
}

// begin registers a request for Stop. It reports false if Stop came first.
func (w *Watchdog) begin(cancel context.CancelFunc, answered clock.Event) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	if !w.stopped {
		w.cancel, w.answered = cancel, answered
	}
	return !w.stopped
}

// endReason returns why the lease ends after a renewal, or nil if it continues.
func endReason(err error) error {
	switch {
	case errors.Is(err, ErrSessionExpired):
		return ErrSessionExpired
	case errors.Is(err, ErrNotHeld):
		return ErrLost
	}
	return nil
}
