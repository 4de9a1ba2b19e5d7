package feed

import (
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// The waiter that a release calls may be dead. The one after it checks first, and
// tells the rest if the lock is taken. If nobody does, all of them check.
const (
	deputyDelay = 100 * time.Millisecond
	crowdDelay  = 180 * time.Millisecond
)

// topic is one channel with its listeners. The feed's mutex guards it.
type topic struct {
	feed      *feed
	channel   string
	listeners []*Listener // in order of arrival
	live      bool        // the server has confirmed the subscription
	refusal   error       // the server has refused it
	askedAt   time.Time   // when it was last requested
	idleSince time.Time
	alarm     clock.Timer
	alarms    int // numbers the alarms, so that a replaced one does nothing
}

func (t *topic) subscribe() {
	t.askedAt = t.feed.clk.Now()
	t.feed.enqueue(command{channels: []string{t.channel}})
}

// setLive wakes everybody, since a message may have been missed.
func (t *topic) setLive(live bool) {
	t.live, t.refusal = live && !t.feed.closed, nil
	t.wakeAll(Try)
}

// refuse records why a subscription has not been confirmed.
func (t *topic) refuse(err error) {
	if !t.live && t.refusal == nil {
		t.refusal = err
		t.wakeAll(Try)
	}
}

func (t *topic) wakeAll(cue Cue) {
	t.disarm()
	for _, l := range t.listeners {
		l.wake(cue)
	}
}

// announce takes a message:
//
//	next A then B   the lock is free; it is A's turn, and B is the deputy
//	taken 29900     the lock is taken, for so many milliseconds; -1 means for ever
//
// Any other message, such as the "released" of older versions, wakes everybody.
func (t *topic) announce(message string) {
	switch kind, rest, _ := strings.Cut(message, " "); kind {
	case "next":
		t.call(rest)
	case "taken":
		t.disarm()
		if ms, err := strconv.ParseInt(rest, 10, 32); err == nil && ms >= 0 {
			t.arm(time.Duration(ms+1)*time.Millisecond, func() { t.wakeAll(Try) })
		}
	default:
		t.wakeAll(Try)
	}
}

// call wakes the first of names, and the listeners that do not stand in line.
func (t *topic) call(names string) {
	for _, l := range t.listeners {
		if rest, ok := strings.CutPrefix(names, l.owner); ok && (rest == "" || strings.HasPrefix(rest, " then ")) {
			l.wake(Called)
		} else if !l.inLine {
			l.wake(Try)
		}
	}
	t.arm(deputyDelay, func() {
		for _, l := range t.listeners {
			if strings.HasSuffix(names, " then "+l.owner) {
				l.wake(Deputy)
			}
		}
		t.arm(crowdDelay-deputyDelay, func() {
			for _, l := range t.listeners {
				if l.inLine {
					l.wake(Check)
				}
			}
		})
	})
}

// arm replaces the alarm. ring runs with the feed's mutex held.
func (t *topic) arm(d time.Duration, ring func()) {
	t.disarm()
	if len(t.listeners) == 0 {
		return
	}
	mine := t.alarms
	t.alarm = t.feed.clk.AfterFunc(d, func() {
		t.feed.mu.Lock()
		defer t.feed.mu.Unlock()
		if t.alarms == mine {
			ring()
		}
	})
}

func (t *topic) disarm() {
	stop(t.alarm)
	t.alarm = nil
	t.alarms++
}
