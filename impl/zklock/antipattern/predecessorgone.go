package antipattern

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// PredecessorGone is WRONG: when its predecessor is deleted, it takes the lock without
// listing the queue again. If the predecessor was a waiter that gave up, there are two
// holders. Instead: list again, and watch the new predecessor.
//
// It implements lock.Locker.
type PredecessorGone struct{ mutex }

// NewPredecessorGone takes the arguments of zklock.New.
func NewPredecessorGone(conn zkconn.Conn, cfg zklock.Config) (*PredecessorGone, error) {
	recipe := func(ctx context.Context, t *engine.Ticket) error { return lockListingOnce(ctx, t, clock.Or(cfg.Clock)) }
	return newLock[PredecessorGone](conn, cfg, func(s *engine.Spec) { s.Recipe = recipe })
}

func lockListingOnce(ctx context.Context, t *engine.Ticket, clk clock.Clock) error {
	if !t.Waits() {
		return engine.Lock(ctx, t)
	}
	if err := t.Create(ctx); err != nil || t.Alone() {
		return err
	}
	q, err := t.List(ctx)
	if err != nil {
		return err
	}
	step, err := t.Next(q)
	if err != nil || step.Granted() {
		return err
	}
	for {
		began := clk.Now()
		err = t.WatchNode(ctx, step)
		t.SetContact(clk.Now())
		if deleted := clk.Now().Sub(began) < t.SessionTimeout(); deleted || err != nil {
			return err // the mistake: it does not list again
		}
	}
}
