package redisstore

import (
	"net"
	"syscall"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/sim/kernel"
)

// Client makes a go-redis client that finds the primary as a failover client
// does: before every new connection it asks the first sentinel that it can
// reach, here in no time. Without sentinels it goes to the first node.
func (g *Group) Client(proc *kernel.Process) *redis.Client {
	return newClient("primary", func() net.Conn { return g.dial(proc) })
}

func (g *Group) dial(proc *kernel.Process) *conn {
	if m := g.primaryFor(proc); m != nil {
		return m.dial(proc)
	}
	c := g.members[0].dial(proc)
	c.refused = true
	return c
}

// primaryFor returns the primary that a client would find, or nil if it reaches none of the sentinels.
func (g *Group) primaryFor(proc *kernel.Process) *member {
	if len(g.sentinels) == 0 {
		return g.members[0]
	}
	for _, s := range g.sentinels {
		if s.connectedTo(proc.Name()) {
			return s.primary
		}
	}
	return nil
}

// Refuses reports whether the node's port is closed: its process is dead, but its machine is not.
func (n *Node) Refuses() bool { return n.down && !n.lost }

// Refuses reports whether [Group.Dial] would meet a closed port.
func (g *Group) Refuses(proc *kernel.Process, node string) bool {
	if g.Sentinel(node) != nil {
		return false
	}
	for _, m := range g.members {
		if m.Name() == node {
			return m.Refuses()
		}
	}
	m := g.primaryFor(proc)
	return m == nil || m.Refuses()
}

// refuse fails a connection to a closed port after one round trip. The write does not wait for
// that, because go-redis holds a subscription's mutex while it writes. A machine that is gone
// sends no refusal.
func (c *conn) refuse() {
	c.link.Client().Clock().AfterFunc(2*c.node.net.Latency(), func() {
		c.refusal = c.refusedError()
		c.end()
	})
}

func (c *conn) refusedError() error {
	return &net.OpError{Op: "dial", Net: "simulated", Addr: c.RemoteAddr(), Err: syscall.ECONNREFUSED}
}

// SyscallConn lets go-redis detect that the server has closed an idle connection.
func (c *conn) SyscallConn() (syscall.RawConn, error) {
	if c.closed {
		return nil, net.ErrClosed
	}
	return idleSocket{}, nil
}

// idleSocket is a socket that has nothing to read.
type idleSocket struct{}

func (idleSocket) Control(func(uintptr)) error    { return nil }
func (idleSocket) Read(func(uintptr) bool) error  { return nil }
func (idleSocket) Write(func(uintptr) bool) error { return nil }
