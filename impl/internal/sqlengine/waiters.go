package sqlengine

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

const (
	// turnSpread is the longest delay of WakeInTurn. It spans several steps of Go's
	// timers, which are a millisecond apart in an idle process.
	turnSpread = 4 * time.Millisecond
	// patience is how many releases a process misses before it skips that delay.
	patience = 10
)

// Waiters passes news of releases to the Acquire calls of one engine.
type Waiters struct {
	clk    clock.Clock
	rand   func() float64
	paused atomic.Int64
	demand clock.Signal // notified whenever a call pauses

	mu    sync.Mutex
	byKey map[string]*queue
}

// queue is shared by the waiters of one key and forgotten with the last one.
type queue struct {
	news   clock.Signal
	size   int
	missed int         // announced releases since this process was granted the key
	turn   clock.Timer // of the latest announcement
}

func newWaiters(cfg Config) *Waiters {
	return &Waiters{clk: cfg.Clock, rand: cfg.Rand, demand: cfg.Clock.NewSignal(), byKey: map[string]*queue{}}
}

// WaitersOf returns the waiters of e.
func WaitersOf(e *Engine) *Waiters { return e.waiting }

// join makes the caller a waiter for key until it calls leave.
func (w *Waiters) join(key string) *queue {
	w.mu.Lock()
	defer w.mu.Unlock()
	q := w.byKey[key]
	if q == nil {
		q = &queue{news: w.clk.NewSignal()}
		w.byKey[key] = q
	}
	q.size++
	return q
}

func (w *Waiters) leave(key string, q *queue, granted bool) {
	w.mu.Lock()
	defer w.mu.Unlock()
	switch q.size--; {
	case q.size == 0:
		q.stopTurn()
		delete(w.byKey, key)
	case granted:
		q.missed = 0
	default:
		q.news.Notify() // this waiter may have used up news that another one needs
	}
}

func (q *queue) stopTurn() {
	if q.turn != nil {
		q.turn.Stop()
	}
}

// pause waits for news, with the errors of clock.Signal.
func (w *Waiters) pause(ctx context.Context, q *queue, limit time.Duration) error {
	w.paused.Add(1)
	defer w.paused.Add(-1)
	w.demand.Notify()
	return q.news.Wait(ctx, limit)
}

// Await returns nil once a call is pausing or has paused lately. Its errors are
// those of clock.Signal.
func (w *Waiters) Await(ctx context.Context, limit time.Duration) error {
	if w.paused.Load() > 0 {
		return nil
	}
	return w.demand.Wait(ctx, limit)
}

// wake notifies one waiter for key.
func (w *Waiters) wake(key string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if q := w.byKey[key]; q != nil {
		q.news.Notify()
	}
}

// WakeInTurn notifies one waiter for key after a short random delay. A database
// tells its listeners in a fixed order, so without it the same ones always win.
func (w *Waiters) WakeInTurn(key string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	q := w.byKey[key]
	if q == nil {
		return
	}
	q.stopTurn()
	if q.missed++; q.missed > patience {
		q.news.Notify()
		return
	}
	q.turn = w.clk.AfterFunc(time.Duration(w.rand()*float64(turnSpread)), q.news.Notify)
}

// wakeAll notifies one waiter for each key.
func (w *Waiters) wakeAll() {
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, q := range w.byKey {
		q.news.Notify()
	}
}
