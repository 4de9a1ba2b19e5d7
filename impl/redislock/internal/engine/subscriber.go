package engine

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

const (
	// linger is how long a contended lock stays subscribed without a waiter. The sweep that
	// ends it can come as much later again.
	linger = 150 * time.Millisecond
	// closeTimeout bounds the wait for a connection's goroutines. They take longer
	// only while go-redis is connecting.
	closeTimeout = 100 * time.Millisecond
)

// subscriber is the Pub/Sub connection that all waiters of one client share. It exists
// while it has subscriptions.
type subscriber struct {
	pubsub
	timeout time.Duration // for sending a command
	work    clock.Signal  // wakes the writer
	echo    clock.Signal  // a probe has returned
	done    clock.Event   // its goroutines have ended
	ctx     context.Context
	cancel  context.CancelFunc

	mu       sync.Mutex
	subs     map[string]*subscription // by channel
	pending  []subCommand
	sent     *subCommand // awaits its reply
	sweeper  clock.Timer // set while subscriptions linger
	received int         // counts replies and messages
	closed   bool
}

// shutDown closes the connection. Its listeners wake and move to a new one.
func (s *subscriber) shutDown() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.close()
}

// each calls do for every subscription, in a fixed order. The caller holds s.mu.
func (s *subscriber) each(do func(*subscription)) {
	for _, channel := range slices.Sorted(maps.Keys(s.subs)) {
		do(s.subs[channel])
	}
}

// close ends the goroutines and wakes the listeners. The caller holds s.mu.
func (s *subscriber) close() {
	if s.closed {
		return
	}
	s.closed = true
	subscribers.CompareAndDelete(s.pubsub, s)
	stopTimer(s.sweeper)
	s.cancel()
	s.each(func(sub *subscription) { sub.setLive(false) })
}

// enqueue adds a command, or merges it into the last pending one. The caller holds s.mu.
func (s *subscriber) enqueue(c subCommand) {
	switch last := len(s.pending) - 1; {
	case s.closed || len(c.channels) == 0:
	case last >= 0 && s.pending[last].unsubscribe == c.unsubscribe && !s.pending[last].alone:
		s.pending[last].channels = append(s.pending[last].channels, c.channels...)
	default:
		s.pending = append(s.pending, c)
		s.work.Notify()
	}
}

// drop unsubscribes from channels, and closes the connection after the last one. The caller
// holds s.mu.
func (s *subscriber) drop(channels ...string) {
	for _, channel := range channels {
		delete(s.subs, channel)
	}
	if len(s.subs) == 0 {
		s.close()
	}
	s.enqueue(subCommand{unsubscribe: true, channels: channels})
}

// sweep drops, in one command, the subscriptions that have been idle for at least d.
func (s *subscriber) sweep(d time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	stopTimer(s.sweeper)
	s.sweeper = nil
	var idle []string
	for channel, sub := range s.subs {
		switch {
		case len(sub.listeners) > 0:
		case s.clk.Now().Sub(sub.idleSince) >= d:
			idle = append(idle, channel)
		default:
			s.sweepLater()
		}
	}
	slices.Sort(idle)
	s.drop(idle...)
}

// sweepLater schedules a sweep. The caller holds s.mu.
func (s *subscriber) sweepLater() {
	if s.sweeper == nil && !s.closed {
		s.sweeper = s.clk.AfterFunc(linger, func() { s.sweep(linger) })
	}
}

// awaitClosed waits for the goroutines of a subscriber that has been closed.
func (s *subscriber) awaitClosed() {
	if s.ctx.Err() != nil {
		_ = s.done.Wait(context.Background(), closeTimeout)
	}
}

func stopTimer(t clock.Timer) {
	if t != nil {
		t.Stop()
	}
}
