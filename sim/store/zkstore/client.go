package zkstore

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
	"github.com/lockstep-sim/lockstep/sim/kernel"
	"github.com/lockstep-sim/lockstep/sim/network"
	"github.com/lockstep-sim/lockstep/sim/trace"
)

// Client simulates the ZooKeeper client library of one process.
type Client struct {
	store    *Store
	proc     *kernel.Process
	clk      clock.Clock
	timeout  time.Duration // requested
	session  zkconn.Session
	password []byte
	zxid     int64 // the last that it has seen

	server    int         // the index of the current or last server
	conn      *connection // nil while disconnected
	heard     time.Time   // when the last message arrived
	connected clock.Event // set while connected; another one after every loss
	failed    bool        // no server could be reached in the last round
	closed    bool

	pending   []*call
	watchers  map[watched][]*watcher
	listeners []*func(int64)
}

var _ zkconn.Conn = (*Client)(nil)

// call is a request that waits for its answer.
type call struct {
	done clock.Event
	resp answer
	lost bool
}

// Client opens a session for proc, with the timeout that it asks for. It is
// connected from the start.
func (s *Store) Client(proc *kernel.Process, timeout time.Duration) (*Client, error) {
	c := &Client{
		store: s, proc: proc, clk: proc.Clock(), timeout: timeout,
		server: len(s.clients) % len(s.nodes), watchers: map[watched][]*watcher{},
	}
	s.clients = append(s.clients, c)
	c.connected = c.clk.NewEvent()
	if err := c.connect(); err != nil {
		return nil, err
	}
	proc.Go("zookeeper", c.keepAlive)
	return c, nil
}

// connect connects to the current server, and resumes the session if it still exists.
func (c *Client) connect() error {
	n := c.store.nodes[c.server]
	a := &connection{client: c, node: n, link: c.store.net.Dial(c.proc, n.Name())}
	r, err := c.store.machine.Connect(state.ConnectRequest{
		Timeout: c.timeout, Session: c.session.ID, Password: c.password,
	}, a)
	if err == nil && r.Session == 0 {
		c.sessionEnded()
		r, err = c.store.machine.Connect(state.ConnectRequest{Timeout: c.timeout}, a)
	}
	if err != nil {
		return fmt.Errorf("connecting %s to %s: %w", c.proc.Name(), n.Name(), err)
	}
	c.session, c.password = zkconn.Session{ID: r.Session, Timeout: r.Timeout}, r.Password
	c.store.owners[r.Session] = c.proc.Name()
	c.conn, c.heard, c.failed = a, c.clk.Now(), false
	a.link.OnClose(func() { c.store.machine.Disconnect(r.Session, a) })
	a.link.OnBreak(func() { c.lose(a) })
	c.connected.Set()
	return nil
}

// sessionEnded notifies the session's listeners and watchers.
func (c *Client) sessionEnded() {
	id := c.session.ID
	c.session, c.password = zkconn.Session{}, nil
	for _, f := range slices.Clone(c.listeners) {
		(*f)(id)
	}
	c.fireAll()
}

// lose handles a broken connection: pending requests get no answer.
func (c *Client) lose(a *connection) {
	if c.conn != a {
		return
	}
	c.conn, c.connected = nil, c.clk.NewEvent()
	c.failPending()
	if !c.closed {
		c.note(trace.NewFact("disconnected", a.node.Name()))
		c.proc.Go("zookeeper", c.reconnect)
	}
}

func (c *Client) failPending() {
	pending := c.pending
	c.pending = nil
	for _, p := range pending {
		p.lost = true
		p.done.Set()
	}
}

// Session implements zkconn.Conn.
func (c *Client) Session() zkconn.Session { return c.session }

// OnSessionEnd implements zkconn.Conn.
func (c *Client) OnSessionEnd(f func(id int64)) (stop func()) {
	c.listeners = append(c.listeners, &f)
	return func() {
		c.listeners = slices.DeleteFunc(c.listeners, func(g *func(int64)) bool { return g == &f })
	}
}

// Close ends the session and so deletes its ephemeral nodes. It returns once the request is sent.
func (c *Client) Close(ctx context.Context) error {
	if err := c.await(ctx); err != nil {
		return err
	}
	c.note(trace.NewFact("closes-session"))
	a, id := c.conn, c.session.ID
	c.closed = true
	c.sessionEnded()
	a.link.SendQuietly(func() {
		if a.node.serving() {
			a.close(id)
		}
	})
	return nil
}

// do sends a request; suffix follows the path in its text. Without a connection it waits for
// one, and fails once no server can be reached.
func (c *Client) do(ctx context.Context, command, suffix string, req state.Request) (answer, error) {
	if err := c.await(ctx); err != nil {
		return answer{}, err
	}
	p := &call{done: c.clk.NewEvent()}
	c.pending = append(c.pending, p)
	key := c.store.key(req.Path)
	a, r := c.conn, network.NewRequest(command, command+" "+key+suffix, key)
	if a.unanswered++; a.unanswered == 1 {
		a.since = c.clk.Now()
	}
	a.link.Send(r, func() {
		a.execute(r, req, func(resp answer) {
			c.heard, c.zxid = c.clk.Now(), max(c.zxid, resp.Zxid)
			a.unanswered, a.since = max(0, a.unanswered-1), c.heard
			p.resp = resp
			p.done.Set()
		})
	})
	if req.Watch {
		c.store.rec.Abbreviate(r.ID, []string{command + suffix})
	}
	err := p.done.Wait(ctx, clock.NoLimit)
	c.pending = slices.DeleteFunc(c.pending, func(o *call) bool { return o == p })
	switch {
	case err != nil:
		return answer{}, err
	case p.lost:
		return answer{}, zkconn.ErrDisconnected
	}
	return p.resp, failure(p.resp.Code)
}

// await waits for a connection.
func (c *Client) await(ctx context.Context) error {
	for c.conn == nil {
		if c.closed {
			return zkconn.ErrClosed
		}
		if c.failed {
			return zkconn.ErrNoServer
		}
		if err := c.connected.Wait(ctx, c.timeout/10); err != nil && ctx.Err() != nil {
			return ctx.Err()
		}
	}
	return ctx.Err()
}

// codeErrors maps the codes that the locks distinguish.
var codeErrors = map[state.Code]error{
	state.NoNode: zkconn.ErrNoNode, state.NodeExists: zkconn.ErrNodeExists,
	state.NotEmpty: zkconn.ErrNotEmpty, state.SessionExpired: zkconn.ErrSessionExpired,
	state.SessionMoved: zkconn.ErrDisconnected,
}

// failure returns the error for the code of an answer.
func failure(code state.Code) error {
	if code == state.OK {
		return nil
	}
	if err := codeErrors[code]; err != nil {
		return err
	}
	return fmt.Errorf("%w: %w", zkconn.ErrRefused, code)
}
