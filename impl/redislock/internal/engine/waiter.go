package engine

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/redislock/internal/feed"
)

// deafPoll is the longest pause of a waiter without a working subscription.
const deafPoll = time.Second

// waiter passes the time between two looks at a goal.
type waiter struct {
	*Engine
	goal     goal
	listener *feed.Listener // nil before the first sleep, and in a silent engine
	on       Claim          // the claim that listens
	cue      feed.Cue       // what ended the last sleep
	stood    bool           // the claim has been put into the line
	heard    time.Time      // when the server last confirmed its place there
	warned   bool
	// busy means that the previous wait of the engine has only just ended, so that
	// another is likely to follow.
	busy bool
}

func (e *Engine) newWaiter(g goal) *waiter {
	last := e.lastWait.Load()
	return &waiter{Engine: e, goal: g, busy: last != nil && e.clk.Now().Sub(*last) < feed.Linger}
}

// sleep returns when it is time to look again. It subscribes first, and has the
// server asked once more after that: a release in between is either seen or heard.
func (w *waiter) sleep(ctx context.Context) error {
	if w.rdb == nil {
		again, err := w.goal.patience(ctx)
		if err != nil {
			return err
		}
		return w.clk.Sleep(ctx, w.atMostPoll(again))
	}
	if c := w.goal.claim(); w.listener == nil || c.Owner != w.on.Owner {
		if look, err := w.listen(ctx, c); look || err != nil {
			return err
		}
	}
	for {
		limit, err := w.limit(ctx)
		if err == nil {
			w.cue, err = w.listener.Wait(ctx, limit)
		}
		if limit == 0 {
			w.cue = max(w.cue, feed.Try)
		}
		if err != nil || w.cue != feed.Check && w.cue != feed.Deputy {
			return err
		}
	}
}

// listen subscribes for c, and reports whether a look must follow. Joining the line
// counts as one.
func (w *waiter) listen(ctx context.Context, c Claim) (look bool, err error) {
	if w.listener != nil {
		w.leave(ctx)
		w.listener.Close(true)
	}
	w.listener, w.on, w.cue = w.source.Listen(c.Listen, c.Owner, c.Timeout), c, feed.Try
	if !w.listener.Early() {
		return w.Line == nil, nil
	}
	w.cue, err = w.listener.Wait(ctx, c.Timeout)
	return true, err
}

// limit returns the longest time to wait for a message.
func (w *waiter) limit(ctx context.Context) (again time.Duration, err error) {
	live, refusal := w.listener.Live()
	if refusal != nil {
		w.warn(fmt.Errorf("cannot subscribe to %q, so the waiter polls every %v: %w", w.on.Listen, w.atMostPoll(deafPoll), refusal))
	} else if !live {
		w.missedMessage()
	}
	if w.Line != nil {
		again, err = w.stand(ctx, live)
	} else {
		again, err = w.goal.patience(ctx)
	}
	if again = w.atMostPoll(again); !live {
		again = min(again, deafPoll)
	}
	return again, err
}

// stand joins the line, if the waiter can hear its call, and returns what is left of
// the holder's lease.
func (w *waiter) stand(ctx context.Context, live bool) (time.Duration, error) {
	c := w.on
	if !live {
		c.Line = ""
	}
	joining := live && c.bar.reason() == nil
	if joining && !w.stood {
		w.stood, w.heard = true, w.clk.Now() // a look has just been answered
	}
	w.listener.SetInLine(joining)
	pttl, err := w.Line.Stand(ctx, c, w.cue, w.cfg.Poll)
	if err == nil {
		w.heard = w.clk.Now()
	}
	if reason := c.bar.reason(); reason != nil {
		w.warn(reason)
		w.listener.SetInLine(false)
	}
	if pttl == MissedCall {
		w.missedMessage()
		return 0, nil
	}
	return UntilExpired(pttl), err
}

// missedMessage is called when something has happened that the server should have
// announced. If the last sleep ran out instead, the connection may hang.
func (w *waiter) missedMessage() {
	if w.listener != nil && w.cue == feed.Timeout {
		w.listener.Distrust()
	}
}

func (w *waiter) warn(err error) {
	if !w.warned {
		w.warned = true
		w.goal.Warn(err)
	}
}

// leave takes the claim out of the line. The caller need not wait for that: if it
// fails, the next waiter steps in.
func (w *waiter) leave(ctx context.Context) {
	if c := w.on; w.stood {
		w.stood = false
		w.keeper.Go(func() { _ = w.Line.Leave(context.WithoutCancel(ctx), c) })
	}
}

var errSilent = errors.New("the server did not confirm that the waiter has left the line")

// giveUp leaves the line. A subscription stays quiet when the server hangs, so after a
// long silence it waits for the answer, which tells a busy lock from an outage.
func (w *waiter) giveUp(ctx context.Context) {
	if !w.stood || w.clk.Now().Sub(w.heard) <= w.cfg.RequestTimeout {
		w.leave(ctx)
		return
	}
	err := w.keeper.Finish(ctx, func(ctx context.Context) error { return w.Line.Leave(ctx, w.on) })
	if err != nil && !isReply(err) {
		w.goal.Outage(errSilent)
	}
}

func (w *waiter) close() {
	if w.listener != nil {
		now := w.clk.Now()
		w.lastWait.Store(&now)
		w.listener.Close(w.busy)
	}
}

// atMostPoll bounds a time to wait, which is negative when it is not known.
func (e *Engine) atMostPoll(again time.Duration) time.Duration {
	if again < 0 {
		return e.cfg.Poll
	}
	return min(again, e.cfg.Poll)
}
