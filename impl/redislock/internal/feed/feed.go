// Package feed lets all waiters of one Redis client share one subscriber
// connection, and wakes only those that a message concerns.
package feed

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

const (
	// Linger is how long a busy lock stays subscribed without a waiter, at most twice over.
	Linger = 150 * time.Millisecond
	// closePatience bounds the wait for a connection's goroutines. They take longer
	// only while go-redis is connecting.
	closePatience = 100 * time.Millisecond
)

// feed is one subscriber connection. It exists while it has topics.
type feed struct {
	Source
	timeout time.Duration // for sending a command
	work    clock.Signal  // wakes the writer
	echo    clock.Signal  // a probe has come back
	done    clock.Event   // its goroutines have ended
	ctx     context.Context
	cancel  context.CancelFunc

	mu      sync.Mutex
	topics  map[string]*topic
	pending []command
	sent    *command    // awaits its answer
	sweeper clock.Timer // set while topics linger
	heard   int         // counts what has arrived
	closed  bool
}

// retire gives the connection up. Its listeners wake and move to a new one.
func (f *feed) retire() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.close()
}

// each calls do for every topic, in a fixed order. The caller holds f.mu, as for close,
// enqueue and drop.
func (f *feed) each(do func(*topic)) {
	for _, channel := range slices.Sorted(maps.Keys(f.topics)) {
		do(f.topics[channel])
	}
}

// close ends the goroutines and wakes the listeners.
func (f *feed) close() {
	if f.closed {
		return
	}
	f.closed = true
	feeds.CompareAndDelete(f.Source, f)
	stop(f.sweeper)
	f.cancel()
	f.each(func(t *topic) { t.setLive(false) })
}

// enqueue adds a command, or merges it into the last one of the queue.
func (f *feed) enqueue(c command) {
	switch last := len(f.pending) - 1; {
	case f.closed || len(c.channels) == 0:
	case last >= 0 && f.pending[last].leave == c.leave && !f.pending[last].alone:
		f.pending[last].channels = append(f.pending[last].channels, c.channels...)
	default:
		f.pending = append(f.pending, c)
		f.work.Notify()
	}
}

// drop ends the subscriptions to channels, and the connection with the last one.
func (f *feed) drop(channels ...string) {
	for _, channel := range channels {
		delete(f.topics, channel)
	}
	if len(f.topics) == 0 {
		f.close()
	}
	f.enqueue(command{leave: true, channels: channels})
}

// sweep drops, in one command, the topics that have been idle for at least d.
func (f *feed) sweep(d time.Duration) {
	f.mu.Lock()
	defer f.mu.Unlock()
	stop(f.sweeper)
	f.sweeper = nil
	var idle []string
	for channel, t := range f.topics {
		switch {
		case len(t.listeners) > 0:
		case f.clk.Now().Sub(t.idleSince) >= d:
			idle = append(idle, channel)
		default:
			f.sweepLater()
		}
	}
	slices.Sort(idle)
	f.drop(idle...)
}

// sweepLater schedules a sweep. The caller holds f.mu.
func (f *feed) sweepLater() {
	if f.sweeper == nil && !f.closed {
		f.sweeper = f.clk.AfterFunc(Linger, func() { f.sweep(Linger) })
	}
}

// settle waits for the goroutines of a feed that has been closed.
func (f *feed) settle() {
	if f.ctx.Err() != nil {
		_ = f.done.Wait(context.Background(), closePatience)
	}
}

func stop(t clock.Timer) {
	if t != nil {
		t.Stop()
	}
}
