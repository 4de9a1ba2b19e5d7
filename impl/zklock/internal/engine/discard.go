package engine

import (
	"context"
	"errors"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// maxPause bounds the pause between two tries in the background.
const maxPause = time.Second

// errand is a request that is repeated in the background.
type errand struct {
	done clock.Event
	err  error // valid once done; nil if the request succeeded or the node is gone
}

// discard removes the ticket's node in the background. A node that stayed would
// block everybody, so it keeps trying for as long as the session lives.
func (e *Engine) discard(t *Ticket) *errand {
	return e.insist(t, func(ctx context.Context) error { return e.sweep(ctx, t) })
}

// sweep makes one attempt.
func (e *Engine) sweep(ctx context.Context, t *Ticket) error {
	if !t.doubt {
		return nil // no node was made
	}
	if t.name != "" {
		return e.conn.Delete(ctx, t.path())
	}
	name, err := e.Own(ctx, t)
	if err != nil || name == "" {
		return err
	}
	return e.conn.Delete(ctx, t.Sibling(name))
}

// insist runs repeat in the background, after the ticket's create has an outcome.
func (e *Engine) insist(t *Ticket, send func(context.Context) error) *errand {
	r := &errand{done: e.clk.NewEvent()}
	e.keeper.Go(func() {
		defer r.done.Set()
		t.settle()
		r.err = e.repeat(context.Background(), t, send)
	})
	return r
}

// repeat sends a request until the server answers, or until the ticket's session,
// the client or the engine ends.
func (e *Engine) repeat(ctx context.Context, t *Ticket, send func(context.Context) error) error {
	for pause := retryPause; !e.outlived(t); pause = min(2*pause, maxPause) {
		last := e.closed.Load()
		_, err := once(ctx, e, func(ctx context.Context) (none, error) { return none{}, send(ctx) })
		switch {
		case err == nil || errors.Is(err, zkconn.ErrNoNode) || over(err):
			return nil
		case answered(err) || last:
			return err
		}
		_ = e.clk.Sleep(ctx, pause)
	}
	return nil
}

// outlived reports whether the ticket's session has been replaced by another
// one, and all its nodes are gone. Without a session it may yet come back.
func (e *Engine) outlived(t *Ticket) bool {
	now := e.conn.Session().ID
	return now != 0 && t.session.ID != 0 && now != t.session.ID
}
