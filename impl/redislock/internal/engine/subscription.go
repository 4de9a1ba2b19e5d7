package engine

import (
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// The waiter that a release wakes may be dead. After deputyDelay the second in the queue,
// the deputy, checks the lock and publishes "taken" if it is held. Without that message
// all other waiters check after checkDelay.
const (
	deputyDelay = 100 * time.Millisecond
	checkDelay  = 180 * time.Millisecond
)

// subscription is one channel with its listeners. The subscriber's mutex guards it.
type subscription struct {
	subscriber  *subscriber
	channel     string
	listeners   []*listener // in order of arrival
	live        bool        // the server has confirmed the subscription
	refusal     error       // the server has refused it
	requestedAt time.Time   // when it was last requested
	idleSince   time.Time
	timer       clock.Timer
	timerID     int // lets a replaced timer recognize that it is stale
}

func (sub *subscription) subscribe() {
	sub.requestedAt = sub.subscriber.clk.Now()
	sub.subscriber.enqueue(subCommand{channels: []string{sub.channel}})
}

// setLive wakes all listeners, since they may have missed a message.
func (sub *subscription) setLive(live bool) {
	sub.live, sub.refusal = live && !sub.subscriber.closed, nil
	sub.wakeAll(wakeRetry)
}

// refuse records why a subscription has not been confirmed.
func (sub *subscription) refuse(err error) {
	if !sub.live && sub.refusal == nil {
		sub.refusal = err
		sub.wakeAll(wakeRetry)
	}
}

func (sub *subscription) wakeAll(reason wakeup) {
	sub.cancelTimer()
	for _, l := range sub.listeners {
		l.wake(reason)
	}
}

// handle interprets a message:
//
//	next A then B   the lock is free; it is A's turn, and B is the deputy
//	taken 29900     the lock is taken, with this PTTL
//
// Any other message, such as the "released" of older versions, wakes all listeners.
func (sub *subscription) handle(message string) {
	switch kind, rest, _ := strings.Cut(message, " "); kind {
	case "next":
		sub.wakeNext(rest)
	case "taken":
		sub.cancelTimer()
		if ms, err := strconv.ParseInt(rest, 10, 32); err == nil && ms >= 0 {
			sub.setTimer(time.Duration(ms+1)*time.Millisecond, func() { sub.wakeAll(wakeRetry) })
		}
	default:
		sub.wakeAll(wakeRetry)
	}
}

// wakeNext wakes the first of names and the listeners outside the queue, and schedules the
// checks of the others.
func (sub *subscription) wakeNext(names string) {
	for _, l := range sub.listeners {
		if rest, ok := strings.CutPrefix(names, l.owner); ok && (rest == "" || strings.HasPrefix(rest, " then ")) {
			l.wake(wakeTurn)
		} else if !l.queued {
			l.wake(wakeRetry)
		}
	}
	sub.setTimer(deputyDelay, func() {
		for _, l := range sub.listeners {
			if strings.HasSuffix(names, " then "+l.owner) {
				l.wake(wakeDeputy)
			}
		}
		sub.setTimer(checkDelay-deputyDelay, func() {
			for _, l := range sub.listeners {
				if l.queued {
					l.wake(wakeCheck)
				}
			}
		})
	})
}

// setTimer replaces the timer. f runs with the subscriber's mutex held.
func (sub *subscription) setTimer(d time.Duration, f func()) {
	sub.cancelTimer()
	if len(sub.listeners) == 0 {
		return
	}
	id := sub.timerID
	sub.timer = sub.subscriber.clk.AfterFunc(d, func() {
		sub.subscriber.mu.Lock()
		defer sub.subscriber.mu.Unlock()
		if sub.timerID == id {
			f()
		}
	})
}

func (sub *subscription) cancelTimer() {
	stopTimer(sub.timer)
	sub.timer = nil
	sub.timerID++
}
