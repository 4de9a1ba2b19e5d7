package engine

import (
	"context"
	"errors"
	"fmt"
	"path"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/hint"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// The node of a key, the parent of its queue, may belong to the application. The
// engine never writes it, and deletes it only while it has no data.

// pruner is a method of zkconn.Client that a zkconn.Conn may lack.
type pruner interface {
	Prune(ctx context.Context, path string) error
}

// createParents creates the node p and its missing ancestors.
func (t *Ticket) createParents(ctx context.Context, p string) error {
	err := t.createParent(ctx, p)
	if errors.Is(err, zkconn.ErrNoNode) && path.Dir(p) != "/" {
		if err := t.createParents(ctx, path.Dir(p)); err != nil {
			return err
		}
		err = t.createParent(ctx, p)
	}
	if errors.Is(err, zkconn.ErrNodeExists) || errors.Is(err, zkconn.ErrNoNode) {
		return nil // somebody else created it, or deleted an ancestor: the caller retries
	}
	return err
}

// createParent creates a persistent node. A container would not do for the node of a key: the
// server deletes a container together with its data.
func (t *Ticket) createParent(ctx context.Context, p string) error {
	err := t.retry(ctx, func(ctx context.Context) error {
		_, err := t.conn.Create(ctx, p, zkconn.Persistent)
		return err
	})
	if err == nil && p == t.parent {
		t.sweepLater(p)
	}
	return err
}

// Forget deletes the node of a key, unless it has children or data.
func (e *Engine) Forget(ctx context.Context, spec *Spec, key string) error {
	err := lifecycle.CheckName("key", key, maxKey)
	if err == nil {
		err = e.once(ctx, func(ctx context.Context) error { return e.prune(ctx, e.queuePath(spec, key)) })
	}
	return e.keeper.Describe("forget", key, ignoreNoNode(err))
}

// resetCounter tries to delete the parent of a queue whose sequence numbers have
// overflowed, so that the next queue begins at 0. A failure does no harm.
func (t *Ticket) resetCounter(ctx context.Context) {
	if seq, ok := sequence(t.name, t.spec.Kind); ok && overflowed(seq) {
		_ = t.prune(ctx, t.parent)
	}
}

// prune deletes a node that has neither children nor data. Only a pruner, or a wrapper
// of zkconn.Client, also notices data that is written between the read and the deletion.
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
	return e.conn.Delete(context.WithValue(ctx, hint.IfEmpty{}, true), p)
}
