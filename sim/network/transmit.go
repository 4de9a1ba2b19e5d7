package network

import (
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// message is a request, an answer or a notification on a link.
type message struct {
	id        int // of its exchange; 0 if it is not recorded
	direction int
	what      trace.Fact // "request", "answer" or "message", for the record
	arrive    func()
	due       kernel.Time // when it arrives, or is recorded as lost
	dropped   bool        // it never arrives, however often TCP sends it
	resets    bool        // the link breaks as it is lost
	twice     bool
}

func request(id int) message {
	return message{id: id, direction: toServer, what: trace.NewFact("request")}
}

// transmit schedules the arrival of a message, subject to faults.
func (l *Link) transmit(m message, rules matched, arrive func()) {
	k := l.n.k
	m.arrive, m.due = arrive, k.Now()+kernel.Time(l.n.latency)
	breaks := l.broken
	for _, r := range rules {
		switch f := r.Do.(type) {
		case Drop:
			m.dropped = true
		case Delay:
			m.due += kernel.Time(f.By)
		case Hold:
			m.due = max(m.due, kernel.Time(f.Until))
		case Break:
			breaks = true
		case Duplicate:
			m.twice = true
		}
	}
	l.retransmit(m.direction) // new traffic shows whether a partition has healed
	switch {
	case breaks:
		k.At(m.due, func() { l.reset(m) })
	case m.dropped || l.n.Cut(l.ends(m.direction)):
		l.withhold(m, trace.NewFact("message-lost", m.what))
	case len(l.streams[m.direction].backlog) > 0:
		l.withhold(m, trace.NewFact("message-stuck", m.what))
	default:
		l.carry(m)
	}
}

// carry delivers a message when it is due, but not before an earlier one.
func (l *Link) carry(m message) {
	s := &l.streams[m.direction]
	s.arrival = max(m.due, s.arrival)
	l.n.k.At(s.arrival, func() { l.deliver(m) })
	if m.twice && m.direction == toServer {
		l.n.k.At(s.arrival, func() { l.deliver(m) })
	}
}

// deliver hands a message over. For a paused receiver it waits in the socket.
func (l *Link) deliver(m message) {
	switch {
	case l.broken, m.direction == toClient && l.client.Dead():
		l.lose(m)
	case m.direction == toServer && l.forgotten:
		l.reset(m)
	case m.direction == toServer:
		l.n.AtServer(l.server, func() {
			if l.broken {
				l.lose(m)
			} else {
				m.arrive()
			}
		})
	case l.client.Paused():
		l.n.unread[l.client] = append(l.n.unread[l.client], func() { l.lose(m) })
		l.client.After(0, func() {
			l.n.unread[l.client] = l.n.unread[l.client][1:]
			m.arrive()
		})
	default:
		m.arrive()
	}
}

// ends returns the sender and the receiver of messages in a direction.
func (l *Link) ends(direction int) (from, to string) {
	if direction == toClient {
		return l.server, l.client.Name()
	}
	return l.client.Name(), l.server
}

func (l *Link) lose(m message) { l.record(m, trace.KindLost, trace.NewFact("message-lost", m.what)) }

// reset loses a message, and breaks the link.
func (l *Link) reset(m message) {
	m.resets = true
	l.lose(m)
	l.Break()
}

func (l *Link) record(m message, kind trace.Kind, fate trace.Fact) {
	if m.id == 0 {
		return
	}
	from, to := l.ends(m.direction)
	l.n.rec.Add(trace.Event{Actor: from, Kind: kind, Fact: fate, Peer: to, Msg: m.id, Reset: m.resets})
}
