package network

import (
	"slices"

	"github.com/lockstep-sim/lockstep/base/slicex"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// OnClose calls f at the server when it learns that the client has closed the connection or
// died. It never learns of a client whose whole host is lost.
func (l *Link) OnClose(f func()) { l.onClose = f }

// OnBreak calls f at the client when it learns that the connection is broken.
func (l *Link) OnBreak(f func()) { l.onBreak = f }

// Broken reports whether the connection is gone: nothing travels on it any more.
func (l *Link) Broken() bool { return l.broken }

// Close ends the connection from the client's side and discards stuck messages.
// The server learns of it after the messages that are still on their way, and not
// before a partition between the two has healed.
func (l *Link) Close() {
	if l.closed || l.broken {
		return
	}
	l.closed = true
	sent := l.n.faults.healed(l.client.Name(), l.server, l.n.k.Now())
	l.n.k.At(max(sent+kernel.Time(l.n.latency), l.streams[toServer].arrival), func() {
		l.n.AtServer(l.server, func() {
			if !l.broken {
				l.hangUp()
			}
		})
	})
}

// hangUp ends the connection at the server.
func (l *Link) hangUp() {
	l.broken = true
	l.n.links = slices.DeleteFunc(l.n.links, func(o *Link) bool { return o == l })
	l.n.AtServer(l.server, func() { call(l.onClose) })
}

// Break ends the connection at once. Messages in flight are lost, and both ends notice.
func (l *Link) Break() {
	if l.broken {
		return
	}
	l.hangUp()
	l.notifyBreak()
}

// Refuse loses a request that has reached a dead server, and breaks the connection.
func (l *Link) Refuse(r *Request) { l.reset(request(r.ID)) }

// Lose records that the server will never answer a request that has arrived. Without
// that the request stays in flight, and the run never comes to rest.
func (l *Link) Lose(r *Request) { l.lose(request(r.ID)) }

// notifyBreak calls onBreak at the client, after its pause if it is paused.
func (l *Link) notifyBreak() {
	switch {
	case l.client.Dead(), l.closed:
	case l.client.Paused():
		l.client.After(0, func() { call(l.onBreak) })
	default:
		call(l.onBreak)
	}
}

func call(f func()) {
	if f != nil {
		f()
	}
}

// Disconnect breaks all connections of the client named client. A dead client has
// none, unless it was lost with its host and the servers have not noticed.
func (n *Network) Disconnect(client string) {
	links := slicex.Filter(n.links, func(l *Link) bool { return l.client.Name() == client && !l.closed })
	if n.rec.World().Gone(client) && len(links) == 0 {
		return
	}
	n.rec.Add(trace.Event{Actor: client, Kind: trace.KindFault, Fact: trace.NewFact("disconnect")})
	for _, l := range links {
		l.Break()
	}
}

// BreakAll breaks all connections to the server, as happens when its process
// dies.
func (n *Network) BreakAll(server string) {
	for _, l := range slicex.Filter(n.links, func(l *Link) bool { return l.server == server }) {
		l.Break()
	}
}

// BreakReachable is like [Network.BreakAll], but a client that is cut off hears nothing. It learns that its
// connection is gone when one of its messages gets through.
func (n *Network) BreakReachable(server string) {
	for _, l := range slicex.Filter(n.links, func(l *Link) bool { return l.server == server }) {
		if !n.Cut(l.ends(toClient)) {
			l.Break()
			continue
		}
		onClose := l.onClose
		l.forgotten, l.onClose = true, nil
		n.AtServer(server, func() { call(onClose) })
	}
}
