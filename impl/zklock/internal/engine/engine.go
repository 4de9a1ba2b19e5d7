package engine

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// Engine grants locks through one ZooKeeper client. The function fields are the
// places where an antipattern differs; New sets them to what is right.
type Engine struct {
	// Path is the element of the path for a key.
	Path func(key string) string
	// Node is the node that a ticket stands for, to be created.
	Node func(t *Ticket) (path string, mode zkconn.Mode)
	// Own is the name of the node that the server has for a ticket whose create was
	// not answered, or empty.
	Own func(ctx context.Context, t *Ticket) (name string, err error)
	// Queue takes a place and returns when it is the ticket's turn.
	Queue func(ctx context.Context, t *Ticket, patient bool) error
	// InOrder sorts a queue, first come first.
	InOrder func(ctx context.Context, t *Ticket, q []Entry) ([]Entry, error)
	// Find looks for the node of a create that was not answered, and reports
	// whether there is one.
	Find func(ctx context.Context, t *Ticket) (bool, error)
	// Await returns when it is the ticket's turn; a caller that is not patient
	// gets an error instead of waiting.
	Await func(ctx context.Context, t *Ticket, patient bool) error
	// Abandon removes the node of a failed call, and returns the call's error.
	Abandon func(ctx context.Context, t *Ticket, cause error) error

	conn zkconn.Conn
	cfg  Config
	clk  clock.Clock

	keeper     *lifecycle.Keeper
	stopEvents func()
	closed     atomic.Bool

	mu    sync.Mutex
	live  map[*hold]struct{} // every hold that has not ended
	owned map[ownerKey]*hold // holds with an owner, begun or not
}

// New checks cfg and fills in its defaults. The error is lock.ErrInvalid.
func New(conn zkconn.Conn, cfg Config) (*Engine, error) {
	if conn == nil {
		return nil, fmt.Errorf("zklock: %w: no ZooKeeper client", lock.ErrInvalid)
	}
	cfg, err := cfg.WithDefaults()
	if err != nil {
		return nil, fmt.Errorf("zklock: %w", err)
	}
	e := &Engine{
		conn: conn, cfg: cfg, clk: cfg.Clock, Path: Escape,
		live:   make(map[*hold]struct{}),
		owned:  make(map[ownerKey]*hold),
		keeper: lifecycle.NewKeeper("zklock", cfg.Clock),
	}
	e.Node, e.Own, e.Queue = node, e.own, e.queue
	e.InOrder, e.Find, e.Await, e.Abandon = e.inOrder, e.find, e.await, e.abandon
	if c, ok := conn.(interface{ ServerWarnings() []error }); ok {
		e.keeper.SetCheck(func(context.Context) (lifecycle.Verdict, error) {
			return lifecycle.Verdict{Warnings: c.ServerWarnings()}, nil
		})
	}
	e.stopEvents = conn.OnSessionEnd(e.sessionEnded)
	return e, nil
}

// Ask is what a kind of lock wants of the engine.
type Ask struct {
	Kind Kind
	Turn Turn
	// Reentrant allows lock.WithOwner.
	Reentrant bool
}

// Acquire waits for the lock named key.
func (e *Engine) Acquire(ctx context.Context, a Ask, key string, opts []lock.Option) (lock.Lease, error) {
	return e.run(ctx, a, key, opts, true)
}

// TryAcquire makes one attempt.
func (e *Engine) TryAcquire(ctx context.Context, a Ask, key string, opts []lock.Option) (lock.Lease, error) {
	return e.run(ctx, a, key, opts, false)
}

func (e *Engine) run(ctx context.Context, a Ask, key string, opts []lock.Option, patient bool) (lock.Lease, error) {
	req := lock.NewRequest(opts...)
	t, err := e.newTicket(a, key, req)
	if err != nil {
		return nil, e.keeper.Describe("acquire", key, err)
	}
	l, err := e.keeper.Acquire(ctx, key, req, func(call *lifecycle.Call) (*Lease, error) {
		t.call, t.patient = call, patient
		if t.owner != "" {
			return e.reenter(ctx, t)
		}
		return e.enter(ctx, &hold{e: e, t: t})
	})
	switch {
	case errors.Is(err, errUpgrade): // a mistake of the caller, not a failed attempt
		return nil, e.keeper.Describe("acquire", key, errUpgrade)
	case err != nil:
		return nil, err
	}
	return l, nil
}

// enter queues h's ticket, waits for its turn and begins the hold.
func (e *Engine) enter(ctx context.Context, h *hold) (*Lease, error) {
	t := h.t
	err := e.Queue(ctx, t, t.patient)
	for t.patient && e.timedOut(t, err) {
		err = e.requeue(t, err)
	}
	if err == nil {
		err = ctx.Err() // nobody waits for the grant any more
	}
	if err != nil {
		return nil, e.Abandon(ctx, t, err)
	}
	return h.begin()
}

// timedOut reports whether err is the end of a session that had been out of touch
// for too long. A session that ends earlier was ended on purpose.
func (e *Engine) timedOut(t *Ticket, err error) bool {
	return errors.Is(err, lock.ErrSessionExpired) && !e.clk.Now().Before(t.alive)
}

// requeue starts again at the end of the queue. The old node went with its session.
func (e *Engine) requeue(t *Ticket, cause error) error {
	t.name, t.doubt = "", false
	t.call.Warn(fmt.Errorf("lost its place in the queue: %w", cause))
	if err := e.clk.Sleep(t.Waiting(), retryPause); err != nil {
		return err
	}
	return e.Queue(t.Waiting(), t, true)
}

var errNoRemoval = errors.New("the server did not confirm that the waiter has left the queue")

// abandon removes the node of a failed call, even if ctx has ended. It returns cause,
// with lock.ErrUnknownOutcome if the node may still be there.
func (e *Engine) abandon(ctx context.Context, t *Ticket, cause error) error {
	if !t.doubt {
		return cause
	}
	removal := e.discard(t)
	err := e.keeper.Finish(ctx, func(ctx context.Context) error {
		if err := removal.done.Wait(ctx, e.requestTimeout()); err != nil {
			return err
		}
		return removal.err
	})
	if err != nil {
		if t.patient && t.blocked { // it slept on a watch and has not noticed the outage
			t.outage(errNoRemoval)
		}
		return fmt.Errorf("%w; %w: its place in the queue is not yet removed", cause, lock.ErrUnknownOutcome)
	}
	return cause
}
