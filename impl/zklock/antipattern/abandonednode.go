package antipattern

import (
	"cmp"
	"context"

	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// AbandonedNode is WRONG: an attempt that is refused or times out leaves its node in
// the queue. The node reaches the front and blocks everybody until its session ends.
// Instead: delete the node after every failure, and retry until it is gone.
//
// It implements lock.Locker.
type AbandonedNode struct{ mutex }

// NewAbandonedNode takes the arguments of zklock.New.
func NewAbandonedNode(conn zkconn.Conn, cfg zklock.Config) (*AbandonedNode, error) {
	return newLock[AbandonedNode](conn, cfg, func(s *engine.Spec) { s.Recipe = lockWithoutCleanUp })
}

func lockWithoutCleanUp(ctx context.Context, t *engine.Ticket) error {
	err := cmp.Or(engine.Lock(ctx, t), ctx.Err())
	if err != nil {
		t.ForgetNode() // the mistake: nothing deletes the node
	}
	return err
}
