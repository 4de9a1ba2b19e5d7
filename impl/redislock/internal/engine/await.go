package engine

import (
	"context"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
)

// The pause between attempts during an outage doubles from the one to the other.
const (
	minOutagePause = 50 * time.Millisecond
	maxOutagePause = time.Second
)

// goal is something to wait for: a lock, or an open latch.
type goal interface {
	// claim returns the claim of the latest look.
	claim() Claim
	// look asks the server once.
	look(ctx context.Context) (done bool, err error)
	// patience returns when to look again unprompted; negative if that is not known.
	patience(ctx context.Context) (time.Duration, error)

	// These are the methods of lifecycle.Call.
	Waiting() context.Context
	Warn(error)
	Outage(error)
}

// await looks until g is reached, through outages. The error is that of g or of ctx.
func (e *Engine) await(ctx context.Context, g goal) error {
	done, err := g.look(ctx)
	if done || err != nil && !e.outage(err) {
		return err
	}
	ctx = g.Waiting()
	w := e.newWaiter(g)
	defer w.close()
	for pause := minOutagePause; !done; {
		switch {
		case err == nil:
			if err = w.sleep(ctx); err == nil {
				pause = minOutagePause
			}
		case ctx.Err() == nil && e.outage(err):
			g.Outage(err)
			err = e.clk.Sleep(ctx, pause)
			pause = min(2*pause, maxOutagePause)
		default:
			w.giveUp(ctx)
			return lifecycle.Also(ctx.Err(), err)
		}
		if err == nil {
			done, err = g.look(ctx)
		}
	}
	if g.claim().Owner != w.on.Owner {
		w.leave(ctx) // the release removes only the new name from the line
	}
	w.missedMessage()
	return nil
}

// Await waits, as Acquire does, until look reports that it is done. patience returns
// when to look again without a message: zero means at once, and a negative duration
// that the time is not known. The error is that of look, of patience or of ctx.
func (e *Engine) Await(
	ctx context.Context, c Claim,
	look func() (done bool, err error), patience func() (time.Duration, error),
) error {
	return e.await(ctx, condition{ctx, e.keeper, c, look, patience})
}

// condition is a goal without a lease and without an observer.
type condition struct {
	ctx    context.Context
	keeper *lifecycle.Keeper
	on     Claim
	met    func() (bool, error)
	again  func() (time.Duration, error)
}

func (c condition) look(context.Context) (bool, error) {
	done, err := c.met()
	if err == nil {
		c.keeper.Reached()
	}
	return done, err
}

func (c condition) claim() Claim                                    { return c.on }
func (c condition) patience(context.Context) (time.Duration, error) { return c.again() }
func (c condition) Waiting() context.Context                        { return c.ctx }
func (condition) Warn(error)                                        {}
func (condition) Outage(error)                                      {}
