package zkstore

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// flags gives those of each kind of node that ends with its session.
var flags = map[zkconn.Mode]int32{
	zkconn.Ephemeral: state.Ephemeral, zkconn.EphemeralSequential: state.EphemeralSequential,
}

// Create implements zkconn.Conn.
func (c *Client) Create(ctx context.Context, p string, mode zkconn.Mode) (zkconn.Node, error) {
	r, err := c.do(ctx, state.Request{Op: state.OpCreate, Path: p, ACL: state.WorldACL(), Flags: flags[mode]})
	return zkconn.Node{Path: r.Path, Czxid: r.Stat.Czxid, Alone: r.alone}, err
}

// Prune deletes the node of a key. Simulated keys have no data, so it leaves out the
// read with which zkconn.Client protects data.
func (c *Client) Prune(ctx context.Context, p string) error { return c.Delete(ctx, p) }

// Delete implements zkconn.Conn.
func (c *Client) Delete(ctx context.Context, p string) error {
	_, err := c.do(ctx, state.Request{Op: state.OpDelete, Path: p, Version: state.AnyVersion})
	return err
}

// Get implements zkconn.Conn.
func (c *Client) Get(ctx context.Context, p string) (zkconn.Node, error) {
	r, err := c.do(ctx, state.Request{Op: state.OpGetData, Path: p})
	return node(p, r), err
}

// Exists is like Get, but reads no data.
func (c *Client) Exists(ctx context.Context, p string) (zkconn.Node, error) {
	r, err := c.do(ctx, state.Request{Op: state.OpExists, Path: p})
	return node(p, r), err
}

// Set implements zkconn.Conn.
func (c *Client) Set(ctx context.Context, p string, data []byte) error {
	_, err := c.do(ctx, state.Request{Op: state.OpSetData, Path: p, Data: data, Version: state.AnyVersion})
	return err
}

// Children implements zkconn.Conn.
func (c *Client) Children(ctx context.Context, p string) ([]string, error) {
	r, err := c.do(ctx, state.Request{Op: state.OpGetChildren2, Path: p})
	return r.Children, err
}

// Sync implements zkconn.Conn.
func (c *Client) Sync(ctx context.Context, p string) error {
	_, err := c.do(ctx, state.Request{Op: state.OpSync, Path: p})
	return err
}

func node(p string, r answer) zkconn.Node {
	return zkconn.Node{Path: p, Czxid: r.Stat.Czxid, Owner: r.Stat.EphemeralOwner, Data: r.Data}
}
