package engine

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// wakeup is the reason for which a wait ends. If there are several, the highest wins.
type wakeup int

const (
	wakeTimeout wakeup = iota // no message has arrived
	wakeCheck                 // the deputy is silent: check whether the lock is still free
	wakeDeputy                // check the lock, and notify the others if it is taken
	wakeRetry                 // try to take the lock
	wakeTurn                  // the same; a release has removed this waiter from the queue
)

// onlyChecks reports whether the waiter runs wait.lua instead of trying to take the lock.
func (w wakeup) onlyChecks() bool { return w == wakeCheck || w == wakeDeputy }

// listener is one waiter's share of a subscription. It belongs to one goroutine.
type listener struct {
	owner  string
	signal clock.Signal
	sub    *subscription
	// unconfirmed means that the server had not yet replied to SUBSCRIBE when the listener
	// joined. That reply then ends the first wait.
	unconfirmed bool
	received    int // subscriber.received when the last wait began

	// Guarded by the subscriber's mutex:
	reason wakeup
	queued bool
}

// listen subscribes to a channel for the waiter named owner, without blocking.
// The caller must call close.
func (p pubsub) listen(channel, owner string, timeout time.Duration) *listener {
	if p.ring {
		p.channel = channel
	}
	l := &listener{owner: owner, signal: p.clk.NewSignal()}
	l.attach(p, channel, timeout)
	return l
}

func (l *listener) attach(p pubsub, channel string, timeout time.Duration) {
	for joined := false; !joined; {
		joined = p.open(timeout).join(l, channel)
	}
}

func (s *subscriber) join(l *listener, channel string) bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.closed {
		return false
	}
	sub := s.subs[channel]
	if sub == nil {
		sub = &subscription{subscriber: s, channel: channel}
		s.subs[channel] = sub
		sub.subscribe()
	}
	sub.listeners = append(sub.listeners, l)
	l.sub, l.unconfirmed = sub, !sub.live && sub.refusal == nil
	return true
}

// live reports whether messages arrive. The error is the server's refusal, if any.
func (l *listener) live() (bool, error) {
	l.sub.subscriber.mu.Lock()
	defer l.sub.subscriber.mu.Unlock()
	return l.sub.live, l.sub.refusal
}

// setQueued records whether the waiter is in the queue. If so, it sleeps through the turns
// of other waiters.
func (l *listener) setQueued(queued bool) {
	l.sub.subscriber.mu.Lock()
	defer l.sub.subscriber.mu.Unlock()
	l.queued = queued
}

func (l *listener) wake(reason wakeup) {
	l.reason = max(l.reason, reason)
	l.signal.Notify()
}

// wait blocks until a wakeup, at most for limit. The error is that of ctx.
func (l *listener) wait(ctx context.Context, limit time.Duration) (wakeup, error) {
	if sub := l.sub; sub.subscriber.ctx.Err() != nil {
		l.detach(false)
		l.attach(sub.subscriber.pubsub, sub.channel, sub.subscriber.timeout)
	}
	s := l.sub.subscriber
	l.received = s.receivedCount()
	for end := s.clk.Now().Add(limit); ; limit = max(0, end.Sub(s.clk.Now())) {
		err := l.signal.Wait(ctx, limit)
		if err != nil && !errors.Is(err, clock.ErrTimeout) {
			return wakeTimeout, err
		}
		if reason := l.takeReason(); reason != wakeTimeout || err != nil {
			return reason, nil
		}
	}
}

func (l *listener) takeReason() (reason wakeup) {
	l.sub.subscriber.mu.Lock()
	defer l.sub.subscriber.mu.Unlock()
	reason, l.reason = l.reason, wakeTimeout
	return reason
}

func (s *subscriber) receivedCount() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.received
}

// checkConnection is called after a missed message, because a connection can hang without
// being closed. If nothing has arrived since the last wait began, it replaces the connection.
// If other locks share the connection, it first tests it by subscribing again.
func (l *listener) checkConnection() {
	sub, s := l.sub, l.sub.subscriber
	s.mu.Lock()
	defer s.mu.Unlock()
	switch quiet := s.received == l.received; {
	case quiet && len(s.subs) == 1 && sub.refusal == nil:
		s.close()
	case (quiet || !sub.live) && s.clk.Now().Sub(sub.requestedAt) >= reconnectPause:
		sub.subscribe()
	}
}

// close removes the listener. With keep, the subscription lingers for the next waiter.
func (l *listener) close(keep bool) {
	l.detach(keep)
	l.sub.subscriber.awaitClosed()
}

func (l *listener) detach(keep bool) {
	sub, s := l.sub, l.sub.subscriber
	s.mu.Lock()
	defer s.mu.Unlock()
	sub.listeners = slices.DeleteFunc(sub.listeners, func(o *listener) bool { return o == l })
	if len(sub.listeners) > 0 {
		return
	}
	sub.cancelTimer()
	if keep && sub.live {
		sub.idleSince = s.clk.Now()
		s.sweepLater()
		return
	}
	s.drop(sub.channel)
}
