package zkconn

import (
	"context"
	"sync"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// Client is a [Conn] on github.com/go-zookeeper/zk.
type Client struct {
	zk       *zk.Conn
	acl      []zk.ACL
	sessions *sessions
	watches  *watches
	creates  *creates
	events   <-chan zk.Event // closed when the client has ended

	clk clock.Clock

	containers     bool          // the server has container nodes
	requested      time.Duration // the session timeout that the client asked for
	severalServers bool          // at the first look-up of the names

	mu     sync.Mutex
	closed bool
	calls  int         // under way in goroutines of their own
	idle   clock.Event // closed, and no call under way
}

var _ Conn = (*Client)(nil)

// Session implements [Conn].
func (c *Client) Session() Session { return c.sessions.get() }

// OnSessionEnd implements [Conn].
func (c *Client) OnSessionEnd(f func(id int64)) (stop func()) { return c.sessions.listen(f) }

// Close ends the session, which deletes its ephemeral nodes at once, and waits for the
// client's goroutines. Without a connection it gives up after a second, and the session
// expires. Closing again does nothing.
func (c *Client) Close() {
	if !c.markClosed() {
		return
	}
	c.zk.Close()
	c.sessions.opened(Session{})                         // notifies OnSessionEnd
	_ = c.idle.Wait(context.Background(), clock.NoLimit) // the calls have ended with the client
	for running := true; running; {
		_, running = <-c.events //lockstep:bare-wait the closed client closes the channel
	}
}

// markClosed refuses new calls. It reports false if the client was already closed.
func (c *Client) markClosed() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return false
	}
	c.closed = true
	if c.calls == 0 {
		c.idle.Set()
	}
	return true
}

func (c *Client) isClosed() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.closed
}

// begin and end count the calls that Close waits for.
func (c *Client) begin() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.closed {
		return false
	}
	c.calls++
	return true
}

func (c *Client) end() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.calls--
	if c.closed && c.calls == 0 {
		c.idle.Set()
	}
}
