package engine

import (
	"context"
	"errors"
	"fmt"
	"path"

	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// The node of a key, the parent of its queue, may belong to the application. The
// engine never writes it, and deletes it only while it has no data.

// containerMaker and pruner are methods of zkconn.Client that a zkconn.Conn may lack.
type (
	containerMaker interface {
		CreateContainer(ctx context.Context, path string) error
	}
	pruner interface {
		Prune(ctx context.Context, path string) error
	}
)

// ensure makes the node p and those above it.
func (e *Engine) ensure(ctx context.Context, t *Ticket, p string) error {
	err := e.createParent(ctx, t, p)
	if errors.Is(err, zkconn.ErrNoNode) && path.Dir(p) != "/" {
		if err := e.ensure(ctx, t, path.Dir(p)); err != nil {
			return err
		}
		err = e.createParent(ctx, t, p)
	}
	if errors.Is(err, zkconn.ErrNodeExists) || errors.Is(err, zkconn.ErrNoNode) {
		return nil // somebody else made it, or has removed one above it: the caller tries again
	}
	return err
}

// createParent makes the key's node as a container, so that unused keys do not pile
// up. The base path is persistent.
func (e *Engine) createParent(ctx context.Context, t *Ticket, p string) error {
	_, err := request(ctx, e, t, func(ctx context.Context) (zkconn.Node, error) {
		if c, ok := e.conn.(containerMaker); ok && p == t.parent {
			return zkconn.Node{}, c.CreateContainer(ctx, p)
		}
		return e.conn.Create(ctx, p, zkconn.Persistent)
	})
	return err
}

// Forget deletes the node of a key, unless it has children or data.
func (e *Engine) Forget(ctx context.Context, key string) error {
	if err := checkKey(key); err != nil {
		return e.keeper.Describe("forget", key, err)
	}
	_, err := once(ctx, e, func(ctx context.Context) (none, error) { return none{}, e.prune(ctx, e.queuePath(key)) })
	if errors.Is(err, zkconn.ErrNoNode) {
		return nil
	}
	return e.keeper.Describe("forget", key, err)
}

// renewCounter tries to delete the parent of a queue whose sequence numbers have run
// out, so that the next queue begins at 0. A failure does no harm.
func (e *Engine) renewCounter(ctx context.Context, t *Ticket) {
	if seq, ok := sequence(t.name, t.kind); ok && (Entry{Seq: seq}).ranOut() {
		_ = e.prune(ctx, t.parent)
	}
}

// prune deletes a node that has neither children nor data. Only a pruner also
// notices data that is written between the read and the deletion.
func (e *Engine) prune(ctx context.Context, p string) error {
	if c, ok := e.conn.(pruner); ok {
		return c.Prune(ctx, p)
	}
	n, err := e.conn.Get(ctx, p)
	if err != nil {
		return err
	}
	if len(n.Data) > 0 {
		return fmt.Errorf("delete %s: %w: the node has data", p, zkconn.ErrRefused)
	}
	return e.conn.Delete(ctx, p)
}
