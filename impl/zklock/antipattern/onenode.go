package antipattern

import (
	"context"
	"errors"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// OneNode is WRONG for more than a few waiters: all try to create one ephemeral node, and
// its creator holds the lock. The node ends with its session, as it should. But its
// deletion wakes every waiter, and the quickest wins, so there is no order. Instead: give
// each waiter its own node in a queue.
//
// The node identifies the session, not the attempt, so a client must make one attempt at a
// time for a key.
//
// It implements lock.Locker.
type OneNode struct{ mutex }

// NewOneNode takes the arguments of zklock.New.
func NewOneNode(conn zkconn.Conn, cfg zklock.Config) (*OneNode, error) {
	return newLock[OneNode](conn, cfg, func(s *engine.Spec) { s.Naming, s.Recipe = oneName{conn: conn}, contend })
}

// theNode is the name of the only child of a key's node.
const theNode = "lock"

type oneName struct {
	engine.Protected
	conn zkconn.Conn
}

func (oneName) Node(t *engine.Ticket) (path string, mode zkconn.Mode) {
	return t.Sibling(theNode), zkconn.Ephemeral
}

// Find needs no id in the name, because the node records its session.
func (n oneName) Find(ctx context.Context, t *engine.Ticket) (string, error) {
	node, err := n.conn.Get(ctx, t.Sibling(theNode))
	if err != nil || node.Owner != n.conn.Session().ID {
		return "", err
	}
	return theNode, nil
}

// contend creates the node, or waits until it is deleted and retries.
func contend(ctx context.Context, t *engine.Ticket) error {
	for {
		err := t.Create(ctx)
		switch {
		case !errors.Is(err, zkconn.ErrNodeExists):
			return err
		case !t.Waits():
			return lock.ErrHeld
		}
		if err := t.WatchNode(ctx, engine.Step{WaitFor: theNode}); err != nil {
			return err
		}
	}
}
