package engine

import (
	"context"
	"errors"
	"fmt"
	"path"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

func (e *Engine) queue(ctx context.Context, t *Ticket, patient bool) error {
	if err := e.Enqueue(ctx, t); err != nil {
		return err
	}
	if t.alone && e.clk.Now().Before(t.alive) {
		return nil // first in any kind of queue
	}
	if err := e.Await(ctx, t, patient); err != nil {
		return err
	}
	return e.passOn(ctx, t)
}

// Enqueue creates the ticket's node, and its parents where they are missing.
func (e *Engine) Enqueue(ctx context.Context, t *Ticket) error {
	began := e.clk.Now()
	for orphaned := 0; !e.closed.Load(); {
		err := e.create(ctx, t)
		switch {
		case err == nil:
			return e.attribute(ctx, t)
		case errors.Is(err, zkconn.ErrNoNode) && orphaned < maxOrphaned:
			orphaned++
			if err := e.ensure(ctx, t, t.parent); err != nil {
				return err
			}
		case answered(err) || t.creating != nil:
			return err
		default: // no final answer: once the server can be asked, see what became of the create
			if err := e.pause(ctx, t, began, err); err != nil {
				return err
			}
			if found, err := e.Find(ctx, t); found || err != nil {
				return err
			}
		}
	}
	return lock.ErrClosed
}

// maxOrphaned is how often a call makes the queue's node again after somebody
// has deleted it.
const maxOrphaned = 1000

// creation is a create request. It runs to its end even if the call gives up,
// because an abandoned request could overtake the clean-up.
type creation struct {
	done clock.Event
	node zkconn.Node
	err  error
}

// create sends one create. If it returns before the outcome, t.creating stays set.
func (e *Engine) create(ctx context.Context, t *Ticket) error {
	c := &creation{done: e.clk.NewEvent()}
	t.session, t.doubt, t.creating = e.conn.Session(), true, c
	sent := e.clk.Now()
	p, mode := e.Node(t)
	e.keeper.Go(func() {
		defer c.done.Set()
		c.node, c.err = e.conn.Create(context.WithoutCancel(ctx), p, mode)
	})
	err := c.done.Wait(ctx, e.requestTimeout())
	if errors.Is(err, clock.ErrTimeout) {
		err = fmt.Errorf("create %s: %w", p, context.DeadlineExceeded)
		if t.patient {
			waiting := t.Waiting()
			t.outage(err)
			err = c.done.Wait(waiting, clock.NoLimit)
		}
	}
	if err != nil {
		return err
	}
	if t.settle(); c.err == nil {
		e.heard(t, sent)
	}
	return c.err
}

// settle waits for the create that is under way, if any, and records its outcome.
func (t *Ticket) settle() {
	c := t.creating
	if c == nil {
		return
	}
	_ = c.done.Wait(context.Background(), clock.NoLimit) // it ends with the connection
	t.creating, t.doubt, t.alone = nil, !changedNothing(c.err), c.err == nil && c.node.Alone
	if c.err == nil {
		t.name, t.czxid = path.Base(c.node.Path), c.node.Czxid
	}
}

// attribute makes sure that the node belongs to the session of now: the one
// before may have ended while the create was under way.
func (e *Engine) attribute(ctx context.Context, t *Ticket) error {
	if now := e.conn.Session(); now.ID != 0 && now.ID == t.session.ID {
		t.session = now
		return nil
	}
	n, err := e.get(ctx, t, t.path())
	if errors.Is(err, zkconn.ErrNoNode) {
		return lock.ErrSessionExpired
	}
	if err != nil {
		return err
	}
	if t.session = e.conn.Session(); n.Owner != t.session.ID {
		return lock.ErrSessionExpired
	}
	return nil
}

// node is a place at the end of the queue.
func node(t *Ticket) (path string, mode zkconn.Mode) { return t.prefix(), zkconn.EphemeralSequential }

// own looks for the node by the id in its name.
func (e *Engine) own(ctx context.Context, t *Ticket) (string, error) {
	if e.conn.Session().Ensemble() { // this server may not have applied the create yet
		if err := e.conn.Sync(ctx, t.parent); err != nil {
			return "", err
		}
	}
	names, err := e.conn.Children(ctx, t.parent)
	for _, name := range names {
		if id, ok := idOf(name, t.kind); ok && id == t.id {
			return name, nil
		}
	}
	return "", err
}

// find adopts the node that the server has for the ticket. One that a former
// session made is none: it will go when the server ends that session, so it is
// removed at once and the next one gets another name.
func (e *Engine) find(ctx context.Context, t *Ticket) (bool, error) {
	name, err := request(ctx, e, t, func(ctx context.Context) (string, error) { return e.Own(ctx, t) })
	if errors.Is(err, zkconn.ErrNoNode) || err == nil && name == "" {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	return e.adopt(ctx, t, name)
}

func (e *Engine) adopt(ctx context.Context, t *Ticket, name string) (bool, error) {
	n, err := e.get(ctx, t, t.Sibling(name))
	if errors.Is(err, zkconn.ErrNoNode) {
		return false, nil
	}
	if err != nil {
		return false, err
	}
	if s := e.conn.Session(); n.Owner == s.ID {
		t.name, t.czxid, t.session = name, n.Czxid, s
		return true, nil
	}
	err = e.delete(ctx, t, n.Path)
	if err == nil || errors.Is(err, zkconn.ErrNoNode) {
		err = e.identify(t)
	}
	return false, err
}
