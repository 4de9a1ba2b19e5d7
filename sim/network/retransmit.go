package network

import (
	"time"

	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// TCP's retransmission timeout doubles from the first to the second of these:
// TCP_RTO_MIN and TCP_RTO_MAX in Linux's include/net/tcp.h.
const (
	firstTimeout   = 200 * time.Millisecond
	longestTimeout = 2 * time.Minute
)

// stream is one direction of a link.
type stream struct {
	arrival kernel.Time   // of the latest message
	backlog []message     // a lost message, and all that were sent after it
	retry   *kernel.Event // the next retransmission
	giveUp  *kernel.Event // breaks the link unless the backlog clears first
}

// Stuck reports whether a lost message blocks either direction of the link.
func (l *Link) Stuck() bool {
	return len(l.streams[toServer].backlog)+len(l.streams[toClient].backlog) > 0
}

// GiveUpAfter makes the client break the link once it has been stuck for d > 0,
// as a client library with keep-alive pings does. By default it waits for ever.
func (l *Link) GiveUpAfter(d time.Duration) { l.giveUpAfter = d }

// withhold records that a message does not arrive, and keeps it to send it again.
func (l *Link) withhold(m message, fate trace.Fact) {
	l.n.k.At(m.due, func() { l.record(m, trace.KindLost, fate) })
	s := &l.streams[m.direction]
	s.backlog = append(s.backlog, m)
	if len(s.backlog) > 1 {
		return
	}
	if l.giveUpAfter > 0 {
		s.giveUp = l.client.After(l.giveUpAfter, l.Break)
	}
	l.retryAfter(firstTimeout, m.direction)
}

// retryAfter retransmits after a timeout, and then after ever longer ones.
func (l *Link) retryAfter(timeout time.Duration, direction int) {
	l.streams[direction].retry = l.n.k.After(timeout, func() {
		if l.retransmit(direction) {
			l.retryAfter(min(2*timeout, longestTimeout), direction)
		}
	})
}

// retransmit sends the backlog again, in order, and reports whether a later try
// could get further. It stops for good at a dropped message, and when the sender
// has given up the connection or died.
func (l *Link) retransmit(direction int) (again bool) {
	k, s := l.n.k, &l.streams[direction]
	if len(s.backlog) == 0 || l.closed || l.broken || l.client.Dead() {
		return false
	}
	from, to := l.ends(direction)
	if l.n.rec.World().Gone(from) {
		return false
	}
	for ; len(s.backlog) > 0; s.backlog = s.backlog[1:] {
		m := s.backlog[0]
		if m.dropped {
			return false
		}
		if m.due >= k.Now() || l.n.Cut(from, to) { // its loss is recorded first
			return true
		}
		l.record(m, trace.KindResend, trace.NewFact("message-resent", m.what))
		m.due = k.Now() + kernel.Time(l.n.latency)
		l.carry(m)
	}
	k.Cancel(s.retry)
	k.Cancel(s.giveUp)
	return false
}
