package zkconn

import (
	"sync"
	"time"

	"github.com/go-zookeeper/zk"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
)

// Client is a [Conn] on github.com/go-zookeeper/zk.
type Client struct {
	zk       *zk.Conn
	acl      []zk.ACL
	sessions *sessions
	watches  *watches
	creates  *creates
	events   <-chan zk.Event // closed when the client has ended

	requested      time.Duration // the session timeout that the client asked for
	severalServers bool          // at the first look-up of the names

	closeOnce lifecycle.CloseOnce

	mu        sync.Mutex
	closed    bool
	confirmed *confirmation  // the latest; nil before the first
	calls     sync.WaitGroup //lockstep:bare-wait the calls with goroutines of their own run in real time
}

var _ Conn = (*Client)(nil)

// Session implements [Conn].
func (c *Client) Session() Session {
	s := c.sessions.get()
	s.client = c
	return s
}

// OnSessionEnd implements [Conn].
func (c *Client) OnSessionEnd(f func(id int64)) (stop func()) { return c.sessions.listen(f) }

// Close notifies OnSessionEnd, so that leases end before their locks are free. It then ends the
// session, which deletes its ephemeral nodes at once, and waits for the client's goroutines. Without
// a connection it gives up after a second, and the session expires. A second call waits for the first.
func (c *Client) Close() { _ = c.closeOnce.Do(clock.Real(), c.close) }

func (c *Client) close() error {
	c.mu.Lock()
	c.closed = true
	c.mu.Unlock()
	c.sessions.close()
	c.zk.Close()
	c.calls.Wait() // the calls have ended with the client
	for running := true; running; {
		_, running = <-c.events //lockstep:bare-wait the closed client closes the channel
	}
	return nil
}

func (c *Client) isClosed() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.closed
}

// start runs f in a goroutine that Close waits for. It reports false if the client is closed.
func (c *Client) start(f func()) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.closed {
		c.calls.Go(f)
	}
	return !c.closed
}
