package zkconn

import (
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/go-zookeeper/zk"

	"github.com/lockstep-sim/lockstep/impl/zklock/internal/hint"
)

// Create implements [Conn]. It leaves [Node.Alone] false.
func (c *Client) Create(ctx context.Context, p string, mode Mode) (Node, error) {
	if f := ctx.Value(hint.OnSend{}); f != nil {
		c.creates.onSend.Store(p, f)
		defer c.creates.onSend.Delete(p)
	}
	n, err := call(ctx, c, func() (Node, error) {
		made, err := c.zk.Create(p, nil, mode.flags(), c.acl)
		if err != nil {
			return Node{}, err
		}
		czxid, err := c.creates.take(made)
		return Node{Path: made, Czxid: czxid}, err
	})
	return n, c.translate("create", p, err)
}

func (m Mode) flags() int32 {
	switch m {
	case EphemeralSequential:
		return zk.FlagEphemeralSequential
	case Ephemeral:
		return zk.FlagEphemeral
	}
	return zk.FlagPersistent
}

// Prune deletes a node that has neither children nor data. With children the error is
// [ErrNotEmpty], with data [ErrRefused].
func (c *Client) Prune(ctx context.Context, p string) error {
	hasData, err := call(ctx, c, func() (bool, error) {
		data, stat, err := c.zk.Get(p)
		if err != nil || len(data) > 0 {
			return err == nil, err
		}
		if stat.NumChildren > 0 { // even a failed delete waits for the disk, and delays renewals
			return false, zk.ErrNotEmpty
		}
		return false, c.zk.Delete(p, stat.Version)
	})
	if hasData {
		return fmt.Errorf("delete %s: %w: the node has data", p, ErrRefused)
	}
	return c.translate("delete", p, err)
}

// creates recovers the czxid of new nodes, which go-zookeeper's Create drops. The
// server answers a write right after applying it, so the zxid in the header of the
// answer is the write's (FinalRequestProcessor in ZooKeeper's source).
type creates struct {
	onSend sync.Map // a func() by path; see [hint.OnSend]

	mu      sync.Mutex
	pending map[xid]bool     // the creates that await an answer on this connection
	czxids  map[string]int64 // by path, from the answer until Create returns
}

func newCreates() *creates {
	return &creates{pending: make(map[xid]bool), czxids: make(map[string]int64)}
}

// restart forgets the requests of the previous connection.
func (c *creates) restart() {
	c.mu.Lock()
	defer c.mu.Unlock()
	clear(c.pending)
}

func (c *creates) sending(id xid, path string) {
	if f, ok := c.onSend.LoadAndDelete(path); ok {
		f.(func())()
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.pending[id] = true
}

// answered takes any answer. For a successful create, the header is followed
// by the length of the path (4 bytes) and the path.
func (c *creates) answered(id xid, answer []byte) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.pending[id] && len(answer) > headerSize+4 {
		c.czxids[string(answer[headerSize+4:])] = zxidOf(answer)
	}
	delete(c.pending, id)
}

// take returns the czxid of a node that has just been made.
func (c *creates) take(path string) (int64, error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	czxid, ok := c.czxids[path]
	if !ok {
		return 0, errors.New("the answer has no zxid") // treated like a lost answer
	}
	delete(c.czxids, path)
	return czxid, nil
}
