package feed

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// Cue says why a wait has ended. Of several cues the highest counts.
type Cue int

// The cues.
const (
	Timeout Cue = iota // nothing has been heard
	Check              // see whether the lock is still free
	Deputy             // the same, and tell the others if it is not
	Try                // ask for the lock
	Called             // the same; a release has taken this waiter out of the line
)

// Listener is one waiter's subscription. It belongs to one goroutine.
type Listener struct {
	owner string
	news  clock.Signal
	topic *topic
	early bool
	heard int // the feed's count when the last wait began

	// Guarded by the feed's mutex:
	cue    Cue
	inLine bool
}

// Listen subscribes to a channel for the waiter named owner, without blocking.
// The caller must call Close.
func (s Source) Listen(channel, owner string, timeout time.Duration) *Listener {
	if s.ring {
		s.channel = channel
	}
	l := &Listener{owner: owner, news: s.clk.NewSignal()}
	l.attach(s, channel, timeout)
	return l
}

func (l *Listener) attach(s Source, channel string, timeout time.Duration) {
	for joined := false; !joined; {
		joined = s.open(timeout).join(l, channel)
	}
}

func (f *feed) join(l *Listener, channel string) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	if f.closed {
		return false
	}
	t := f.topics[channel]
	if t == nil {
		t = &topic{feed: f, channel: channel}
		f.topics[channel] = t
		t.subscribe()
	}
	t.listeners = append(t.listeners, l)
	l.topic, l.early = t, !t.live && t.refusal == nil
	return true
}

// Early reports whether the listener came before the server's answer to the
// subscription. That answer then ends the first Wait.
func (l *Listener) Early() bool { return l.early }

// Live reports whether messages arrive. The error is the server's refusal, if any.
func (l *Listener) Live() (bool, error) {
	l.topic.feed.mu.Lock()
	defer l.topic.feed.mu.Unlock()
	return l.topic.live, l.topic.refusal
}

// SetInLine says whether the waiter stands in the server's line. If it does, it
// sleeps through releases that call somebody else.
func (l *Listener) SetInLine(in bool) {
	l.topic.feed.mu.Lock()
	defer l.topic.feed.mu.Unlock()
	l.inLine = in
}

func (l *Listener) wake(cue Cue) {
	l.cue = max(l.cue, cue)
	l.news.Notify()
}

// Wait waits for a cue, at most for limit. The error is that of ctx.
func (l *Listener) Wait(ctx context.Context, limit time.Duration) (Cue, error) {
	if t := l.topic; t.feed.ctx.Err() != nil {
		l.detach(false)
		l.attach(t.feed.Source, t.channel, t.feed.timeout)
	}
	f := l.topic.feed
	l.heard = f.count()
	for end := f.clk.Now().Add(limit); ; limit = max(0, end.Sub(f.clk.Now())) {
		err := l.news.Wait(ctx, limit)
		if err != nil && !errors.Is(err, clock.ErrTimeout) {
			return Timeout, err
		}
		if cue := l.takeCue(); cue != Timeout || err != nil {
			return cue, nil
		}
	}
}

func (l *Listener) takeCue() (cue Cue) {
	l.topic.feed.mu.Lock()
	defer l.topic.feed.mu.Unlock()
	cue, l.cue = l.cue, Timeout
	return cue
}

func (f *feed) count() int {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.heard
}

// Distrust is for a waiter that should perhaps have heard something: a connection can
// hang without being closed. If nothing has arrived since the last Wait began, the
// connection is replaced. If that would disturb the waiters of other locks, it is first
// tested by subscribing again.
func (l *Listener) Distrust() {
	t, f := l.topic, l.topic.feed
	f.mu.Lock()
	defer f.mu.Unlock()
	switch quiet := f.heard == l.heard; {
	case quiet && len(f.topics) == 1 && t.refusal == nil:
		f.close()
	case (quiet || !t.live) && f.clk.Now().Sub(t.askedAt) >= reconnectPause:
		t.subscribe()
	}
}

// Close ends the subscription. With linger it stays for a moment, for the next waiter.
func (l *Listener) Close(linger bool) {
	l.detach(linger)
	l.topic.feed.settle()
}

func (l *Listener) detach(linger bool) {
	t, f := l.topic, l.topic.feed
	f.mu.Lock()
	defer f.mu.Unlock()
	t.listeners = slices.DeleteFunc(t.listeners, func(o *Listener) bool { return o == l })
	if len(t.listeners) > 0 {
		return
	}
	t.disarm()
	if linger && t.live {
		t.idleSince = f.clk.Now()
		f.sweepLater()
		return
	}
	f.drop(t.channel)
}
