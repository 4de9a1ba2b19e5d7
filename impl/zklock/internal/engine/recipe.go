package engine

import "context"

// Recipe creates a ticket's node and returns when the ticket holds the lock. After an
// error the engine deletes the node.
type Recipe func(ctx context.Context, t *Ticket) error

// Lock is ZooKeeper's lock recipe: create a node, list the queue, watch the predecessor
// (https://zookeeper.apache.org/doc/current/recipes.html#sc_recipes_Locks).
//
// It lists again after every wait, because the predecessor may have been a waiter that
// gave up, with other nodes still ahead.
func Lock(ctx context.Context, t *Ticket) error {
	if err := t.Create(ctx); err != nil || t.Alone() {
		return err
	}
	for {
		q, err := t.List(ctx)
		if err != nil {
			return err
		}
		step, err := t.Next(q)
		if err != nil {
			return err
		}
		if step.Granted() && t.SessionAlive() { // the process may have paused since the list
			return t.wakeNext(ctx, q)
		}
		if err := t.Wait(ctx, q, step); err != nil {
			return err
		}
	}
}
