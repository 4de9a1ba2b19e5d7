package zkstore

import (
	"cmp"
	"context"
	"time"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// retryPause is the client library's pause after it has tried every server.
const retryPause = time.Second

// keepAlive pings the server every third of the session timeout, and gives up a
// connection that has been silent for two thirds, as the client library does. Like
// zkconn.Client, it also gives up after a third without the answer to a request.
func (c *Client) keepAlive() {
	third := func() time.Duration { return cmp.Or(c.session.Timeout, c.timeout) / 3 }
	nextPing := c.clk.Now().Add(third())
	for !c.closed {
		now := c.clk.Now()
		left := c.heard.Add(2 * third()).Sub(now)
		if c.conn != nil && c.unanswered > 0 && !c.patient {
			left = min(left, c.since.Add(third()).Sub(now))
		}
		if c.conn != nil && left <= 0 {
			c.conn.link.Break()
		}
		if !now.Before(nextPing) {
			nextPing = now.Add(third())
			c.ping()
		}
		wait := nextPing.Sub(now)
		if left > 0 {
			wait = min(wait, left)
		}
		if c.clk.Sleep(context.Background(), wait) != nil {
			return
		}
	}
}

// ping sends a ping, if connected.
func (c *Client) ping() {
	if c.conn != nil {
		c.conn.sendQuietly(state.Request{Op: state.OpPing}, func(answer) { c.heard = c.clk.Now() })
	}
}

// reconnect tries the servers until one resumes the session or reports its expiry.
func (c *Client) reconnect() {
	for tried := 0; c.conn == nil && !c.closed; tried++ {
		if tried > 0 {
			c.server = (c.server + 1) % len(c.store.nodes)
		}
		if tried >= len(c.store.nodes) {
			// No server is reachable, so requests that wait for a connection fail.
			c.failed = true
			if c.clk.Sleep(context.Background(), retryPause) != nil {
				return
			}
		}
		if c.clk.Sleep(context.Background(), 2*c.store.net.Latency()) != nil {
			return
		}
		c.tryServer()
	}
}

// tryServer connects to the current server, if it is reachable and has a majority.
func (c *Client) tryServer() {
	n := c.store.nodes[c.server]
	if !c.reaches(n) {
		return
	}
	before := c.session.ID
	if c.connect() != nil {
		return // a client that has seen more than the server looks for another
	}
	if c.session.ID == before {
		c.note(trace.NewFact("reconnected", n.Name()))
		c.rewatch()
		return
	}
	if before != 0 { // otherwise this is its first
		c.note(trace.NewFact("new-session", n.Name()))
	}
}
