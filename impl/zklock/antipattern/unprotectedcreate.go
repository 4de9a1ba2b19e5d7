package antipattern

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// UnprotectedCreate is WRONG: when the answer to a create is lost, it creates another node
// without looking for the first. If the first create was applied, its node is an orphan
// that blocks every later waiter, including its creator, until the session ends
// (https://issues.apache.org/jira/browse/ZOOKEEPER-1262). Instead: put a random id into
// the name, and look for it.
//
// It implements lock.Locker.
type UnprotectedCreate struct{ mutex }

// NewUnprotectedCreate takes the arguments of zklock.New.
func NewUnprotectedCreate(conn zkconn.Conn, cfg zklock.Config) (*UnprotectedCreate, error) {
	return newLock[UnprotectedCreate](conn, cfg, func(s *engine.Spec) { s.Recipe = lockUnprotected })
}

func lockUnprotected(ctx context.Context, t *engine.Ticket) error {
	for t.Name() == "" { // the mistake: an unanswered create may have made a node
		if err := t.TryCreate(ctx); err != nil {
			return err
		}
	}
	return engine.Lock(ctx, t) // the node exists, so it goes on to list and watch
}
