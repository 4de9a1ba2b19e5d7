package engine

import (
	"context"
	"errors"
	"fmt"
	"path"
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/hint"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// maxParentRetries is how often a call recreates a parent that somebody keeps deleting.
const maxParentRetries = 1000

// Create makes sure that the ticket has a node. After a lost answer it looks for the node
// before it creates another, because an orphan would block the queue.
func (t *Ticket) Create(ctx context.Context) error {
	for t.name == "" {
		if err := t.TryCreate(ctx); err != nil || t.name != "" {
			return err
		}
		if err := t.findNode(ctx); err != nil {
			return err
		}
	}
	return nil
}

// TryCreate creates the ticket's node and any missing parents. If the create gets no
// final answer, it backs off and returns nil, and [Ticket.Name] stays empty.
func (t *Ticket) TryCreate(ctx context.Context) error {
	for retries := 0; !t.closed.Load(); retries++ {
		err := t.sendCreate(ctx)
		switch {
		case err == nil:
			return t.checkOwner(ctx)
		case errors.Is(err, zkconn.ErrNoNode) && retries < maxParentRetries:
			if err := t.createParents(ctx, t.parent); err != nil {
				return err
			}
		case answered(err) || t.creating != nil:
			return err
		default:
			return t.backOff(ctx, t.asked, err)
		}
	}
	return lock.ErrClosed
}

// creation is a create request. It runs to its end even if the call gives up,
// because an abandoned request could overtake the clean-up.
type creation struct {
	done clock.Event
	node zkconn.Node
	err  error
	next atomic.Pointer[listing] // nil unless the client has reported sending the create
}

// sendCreate sends one create. If it returns before the outcome, t.creating stays set.
func (t *Ticket) sendCreate(ctx context.Context) error {
	c := &creation{done: t.clk.NewEvent()}
	t.session, t.mayExist, t.creating = t.conn.Session(), true, c
	sent := t.clk.Now()
	p, mode := t.spec.Naming.Node(t)
	t.keeper.Go(func() {
		defer c.done.Set()
		ctx := context.WithValue(context.WithoutCancel(ctx), hint.OnSend{}, func() { c.next.Store(t.startListing()) })
		c.node, c.err = t.conn.Create(ctx, p, mode)
	})
	err := c.done.Wait(ctx, t.requestTimeout())
	if errors.Is(err, clock.ErrTimeout) {
		err = fmt.Errorf("create %s: %w", p, context.DeadlineExceeded)
		if t.waits {
			waiting := t.Waiting()
			t.call.Outage(err)
			err = c.done.Wait(waiting, clock.NoLimit)
		}
	}
	if err != nil {
		return err
	}
	t.finishCreate()
	if c.err == nil {
		t.recordAnswer(sent)
	}
	return c.err
}

// finishCreate waits for the create that is under way, if any, and records its outcome.
func (t *Ticket) finishCreate() {
	c := t.creating
	if c == nil {
		return
	}
	_ = c.done.Wait(context.Background(), clock.NoLimit) // it ends with the connection
	t.creating, t.mayExist, t.alone = nil, !changedNothing(c.err), c.err == nil && c.node.Alone
	if c.err == nil {
		t.name, t.czxid, t.early = path.Base(c.node.Path), c.node.Czxid, c.next.Load()
	}
}

// checkOwner checks that the new node belongs to the current session. The previous
// session may have ended while the create was under way.
func (t *Ticket) checkOwner(ctx context.Context) error {
	if now := t.conn.Session(); now.ID != 0 && now.ID == t.session.ID {
		t.session = now
		return nil
	}
	n, err := t.get(ctx, t.name)
	if errors.Is(err, zkconn.ErrNoNode) {
		return lock.ErrSessionExpired
	}
	if err != nil {
		return err
	}
	t.session = t.conn.Session()
	if n.Owner != t.session.ID {
		return lock.ErrSessionExpired
	}
	return nil
}

// findNode adopts the node of an unanswered create, if there is one. A node from an
// earlier session does not count: findNode deletes it and takes a new id.
func (t *Ticket) findNode(ctx context.Context) error {
	var name string
	err := t.retry(ctx, func(ctx context.Context) (err error) {
		name, err = t.spec.Naming.Find(ctx, t)
		return err
	})
	if err != nil || name == "" {
		return ignoreNoNode(err)
	}
	n, err := t.get(ctx, name)
	if err != nil {
		return ignoreNoNode(err)
	}
	if s := t.conn.Session(); n.Owner == s.ID {
		t.name, t.czxid, t.session = name, n.Czxid, s
		return nil
	}
	err = t.retry(ctx, func(ctx context.Context) error { return t.conn.Delete(ctx, n.Path) })
	if ignoreNoNode(err) != nil {
		return err
	}
	return t.newID()
}
