package zkconn

import (
	"context"
	"errors"
	"fmt"
	"path"

	"github.com/go-zookeeper/zk"

	"github.com/lockstep-sim/lockstep/impl/zklock/internal/hint"
)

// Delete implements [Conn].
func (c *Client) Delete(ctx context.Context, p string) error {
	if ctx.Value(hint.IfEmpty{}) != nil {
		return c.Prune(ctx, p)
	}
	_, err := call(ctx, c, func() (none, error) { return none{}, c.zk.Delete(p, -1) })
	if errors.Is(err, zk.ErrNoAuth) {
		err = fmt.Errorf("%w: this needs the DELETE right on %s", err, path.Dir(p))
	}
	return c.translate("delete", p, err)
}

// Get implements [Conn].
func (c *Client) Get(ctx context.Context, p string) (Node, error) {
	n, err := call(ctx, c, func() (Node, error) { return c.get(p) })
	return n, c.translate("get", p, err)
}

func (c *Client) get(p string) (Node, error) {
	data, stat, err := c.zk.Get(p)
	return node(p, data, stat), err
}

// Set implements [Conn].
func (c *Client) Set(ctx context.Context, p string, data []byte) error {
	_, err := call(ctx, c, func() (*zk.Stat, error) { return c.zk.Set(p, data, -1) })
	return c.translate("set", p, err)
}

// Children implements [Conn].
func (c *Client) Children(ctx context.Context, p string) ([]string, error) {
	names, err := call(ctx, c, func() ([]string, error) { return c.children(p) })
	return names, c.translate("list", p, err)
}

func (c *Client) children(p string) ([]string, error) {
	names, _, err := c.zk.Children(p)
	return names, err
}

// Sync implements [Conn].
func (c *Client) Sync(ctx context.Context, p string) error {
	_, err := call(ctx, c, func() (string, error) { return c.zk.Sync(p) })
	return c.translate("sync", p, err)
}

// Watch implements [Conn].
func (c *Client) Watch(ctx context.Context, p string, notify func()) (Node, func(), error) {
	n, leave, err := watch(ctx, c, watchKey{dataWatch, p}, notify,
		func() (Node, error) { return c.get(p) },
		func() (Node, error) {
			data, stat, _, err := c.zk.GetW(p)
			return node(p, data, stat), err
		})
	return n, leave, c.translate("watch", p, err)
}

// WatchChildren implements [Conn].
func (c *Client) WatchChildren(ctx context.Context, p string, notify func()) ([]string, func(), error) {
	names, leave, err := watch(ctx, c, watchKey{childWatch, p}, notify,
		func() ([]string, error) { return c.children(p) },
		func() ([]string, error) {
			names, _, _, err := c.zk.ChildrenW(p)
			return names, err
		})
	return names, leave, c.translate("watch the children of", p, err)
}

// watch reads a node, and sets a watch unless the server already has one. Events and answers
// arrive in the server's order, so an event that follows this read is not missed.
func watch[T any](
	ctx context.Context, c *Client, k watchKey, notify func(),
	read, readAndWatch func() (T, error),
) (T, func(), error) {
	entry, set, leave := c.watches.join(k, notify)
	v, err := call(ctx, c, func() (T, error) {
		if set {
			return read()
		}
		v, err := readAndWatch()
		if err == nil {
			c.watches.confirm(k, entry)
		}
		return v, err
	})
	if err != nil {
		leave()
		return v, func() {}, err
	}
	return v, leave, nil
}

func node(p string, data []byte, stat *zk.Stat) Node {
	if stat == nil {
		return Node{}
	}
	return Node{Path: p, Data: data, Czxid: stat.Czxid, Owner: stat.EphemeralOwner}
}

// none is the result of a request that has none.
type none = struct{}

// call sends a request and returns early when ctx ends. go-zookeeper has no contexts, so the
// request's goroutine then runs on until the answer, the end of the connection, or Close.
func call[T any](ctx context.Context, c *Client, request func() (T, error)) (T, error) {
	var zero T
	if err := ctx.Err(); err != nil {
		return zero, err
	}
	if ctx.Done() == nil && !c.isClosed() {
		return request()
	}
	type answer struct {
		v   T
		err error
	}
	done := make(chan answer, 1)
	started := c.start(func() {
		v, err := request()
		done <- answer{v, err} //lockstep:bare-wait the channel has room
	})
	if !started {
		return zero, ErrClosed
	}
	select { //lockstep:bare-wait a backend call with a context, as its callers see it
	case a := <-done:
		return a.v, a.err
	case <-ctx.Done():
		return zero, ctx.Err()
	}
}
