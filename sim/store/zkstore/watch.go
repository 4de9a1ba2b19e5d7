package zkstore

import (
	"cmp"
	"context"
	"slices"

	"github.com/lockstep-sim/lockstep/impl/embedded/zk/state"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// watched is the target of a watch: a node or its children.
type watched struct {
	path string
	op   state.Op // the request that sets it: OpGetData or OpGetChildren2
}

// watcher is one wait for a change.
type watcher struct{ notify func() }

// Watch implements zkconn.Conn.
func (c *Client) Watch(ctx context.Context, p string, notify func()) (zkconn.Node, func(), error) {
	remove := c.addWatcher(watched{p, state.OpGetData}, notify)
	r, err := c.do(ctx, state.Request{Op: state.OpGetData, Path: p, Watch: true})
	if err != nil {
		remove()
		return zkconn.Node{}, func() {}, err
	}
	return node(p, r), remove, nil
}

// WatchChildren implements zkconn.Conn.
func (c *Client) WatchChildren(ctx context.Context, p string, notify func()) ([]string, func(), error) {
	remove := c.addWatcher(watched{p, state.OpGetChildren2}, notify)
	r, err := c.do(ctx, state.Request{Op: state.OpGetChildren2, Path: p, Watch: true})
	if err != nil {
		remove()
		return nil, func() {}, err
	}
	return r.Children, remove, nil
}

// addWatcher must be called before the request is sent, so that no later change is missed.
func (c *Client) addWatcher(k watched, notify func()) (remove func()) {
	w := &watcher{notify}
	c.watchers[k] = append(c.watchers[k], w)
	return func() {
		c.watchers[k] = slices.DeleteFunc(c.watchers[k], func(o *watcher) bool { return o == w })
	}
}

// fire notifies the watchers of an event.
func (c *Client) fire(e state.Event) {
	if e.Type != state.NodeChildrenChanged {
		c.notify(watched{e.Path, state.OpGetData})
	}
	if e.Type != state.NodeDataChanged {
		c.notify(watched{e.Path, state.OpGetChildren2})
	}
}

func (c *Client) notify(k watched) {
	waiting := c.watchers[k]
	delete(c.watchers, k)
	for _, w := range waiting {
		w.notify()
	}
}

// fireAll notifies all watchers, because watches are lost with the session.
func (c *Client) fireAll() {
	for _, k := range c.open() {
		c.notify(k)
	}
}

// open returns the targets that have watchers, sorted by path.
func (c *Client) open() []watched {
	var out []watched
	for k, watchers := range c.watchers {
		if len(watchers) > 0 {
			out = append(out, k)
		}
	}
	slices.SortFunc(out, func(a, b watched) int { return cmp.Or(cmp.Compare(a.path, b.path), cmp.Compare(a.op, b.op)) })
	return out
}

// rewatch restores the watches after a reconnection. Missed events fire at once.
func (c *Client) rewatch() {
	w := &state.OldWatches{Since: c.zxid}
	for _, k := range c.open() {
		if k.op == state.OpGetChildren2 {
			w.Child = append(w.Child, k.path)
		} else {
			w.Data = append(w.Data, k.path)
		}
	}
	c.conn.do(state.Request{Op: state.OpSetWatches, Watches: w})
	c.store.flush()
}
