package antipattern

import (
	"context"
	"errors"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// WatchGap is WRONG: it waits for the deletion of a node that is already gone. If the
// predecessor is deleted between the list and the watch, nothing ever wakes the waiter,
// and its node blocks all later ones. Instead: list again.
//
// It implements lock.Locker.
type WatchGap struct{ mutex }

// NewWatchGap takes the arguments of zklock.New.
func NewWatchGap(conn zkconn.Conn, cfg zklock.Config) (*WatchGap, error) {
	return newLock[WatchGap](conn, cfg, func(s *engine.Spec) { s.Recipe = gap{conn, clock.Or(cfg.Clock)}.lock })
}

type gap struct {
	conn zkconn.Conn
	clk  clock.Clock
}

func (g gap) lock(ctx context.Context, t *engine.Ticket) error {
	if !t.Waits() {
		return engine.Lock(ctx, t)
	}
	if err := t.Create(ctx); err != nil || t.Alone() {
		return err
	}
	for {
		q, err := t.List(ctx)
		if err != nil {
			return err
		}
		step, err := t.Next(q)
		if err != nil || step.Granted() {
			return err
		}
		if err := g.waitFor(t.Waiting(), t.Sibling(step.WaitFor)); err != nil {
			return err
		}
	}
}

// waitFor makes the mistake: it waits after zkconn.ErrNoNode too.
func (g gap) waitFor(ctx context.Context, path string) error {
	gone := g.clk.NewSignal()
	_, stop, err := g.conn.Watch(ctx, path, gone.Notify)
	switch {
	case err == nil:
		defer stop()
	case !errors.Is(err, zkconn.ErrNoNode):
		return err
	}
	return gone.Wait(ctx, clock.NoLimit)
}
