// Package engine implements the queue of all locks of package zklock. [Lock] is the
// recipe, a [Ticket] has its steps, and a [Spec] says how one kind of lock differs.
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

// Engine grants locks through one ZooKeeper client.
type Engine struct {
	conn zkconn.Conn
	cfg  Config
	clk  clock.Clock

	keeper     *lifecycle.Keeper
	stopEvents func()
	closed     atomic.Bool
	closeOnce  lifecycle.CloseOnce

	mu    sync.Mutex
	live  map[*hold]struct{} // every hold that has not ended
	owned map[ownerKey]*hold // holds with an owner, granted or still waiting

	made      []string    // the nodes of keys that the engine has created and has yet to delete
	nextSweep clock.Timer // nil unless a sweep is scheduled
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
		conn: conn, cfg: cfg, clk: cfg.Clock,
		live:   make(map[*hold]struct{}),
		owned:  make(map[ownerKey]*hold),
		keeper: lifecycle.NewKeeper("zklock", cfg.Clock),
	}
	e.keeper.SetCheck(e.checkServer)
	e.stopEvents = conn.OnSessionEnd(e.sessionEnded)
	return e, nil
}

// checkServer is the lifecycle.Check. It sends nothing, because zkconn.Dial fails unless the server has answered.
func (e *Engine) checkServer(context.Context) (v lifecycle.Verdict, _ error) {
	if c := e.conn.Session().Client(); c != nil {
		v = lifecycle.Verdict{Refusal: c.ServerRefusal(e.cfg.Accept), Warnings: c.ServerWarnings()}
	}
	return v, nil
}

// Spec describes one kind of lock.
type Spec struct {
	Kind   Kind
	Turn   Turn
	Naming Naming
	Recipe Recipe
}

// NewSpec returns the Spec of a correct lock.
func NewSpec(kind Kind, turn Turn) *Spec {
	return &Spec{Kind: kind, Turn: turn, Naming: Protected{}, Recipe: Lock}
}

// Acquire runs an Acquire of the lock named key, or a TryAcquire if waits is false.
func (e *Engine) Acquire(ctx context.Context, spec *Spec, key string, waits bool, opts []lock.Option) (lock.Lease, error) {
	req := lock.NewRequest(opts...)
	t, err := e.newTicket(spec, key, req)
	if err != nil {
		return nil, e.keeper.Describe("acquire", key, err)
	}
	l, err := e.keeper.Acquire(ctx, key, req, nil, func(call *lifecycle.Call) (*lifecycle.Lease, error) {
		t.call, t.waits = call, waits
		if t.owner != "" {
			return t.reenter(ctx)
		}
		return (&hold{t: t}).acquire(ctx)
	})
	switch {
	case errors.Is(err, errUpgrade): // a mistake of the caller, not a failed attempt
		return nil, e.keeper.Describe("acquire", key, errUpgrade)
	case err != nil:
		return nil, err
	}
	return l, nil
}

// acquire runs the recipe and starts the hold. A waiter whose session has timed out
// queues again. A session that ends before its timeout was ended on purpose.
func (h *hold) acquire(ctx context.Context) (*lifecycle.Lease, error) {
	t := h.t
	t.asked = t.clk.Now()
	err := t.queue(ctx)
	for t.waits && errors.Is(err, lock.ErrSessionExpired) && !t.SessionAlive() {
		err = t.requeue(err)
	}
	if err == nil {
		err = ctx.Err()
	}
	if err != nil {
		return nil, t.abandon(ctx, err)
	}
	return h.start()
}

// queue returns nil when the ticket holds the lock, and knows for how long.
func (t *Ticket) queue(ctx context.Context) error {
	if err := t.spec.Recipe(ctx, t); err != nil {
		return err
	}
	return t.confirmGrant(ctx)
}

// requeue starts again at the end of the queue. The old node ended with its session.
func (t *Ticket) requeue(cause error) error {
	t.ForgetNode()
	t.call.Warn(fmt.Errorf("lost its place in the queue: %w", cause))
	if err := t.clk.Sleep(t.Waiting(), retryPause); err != nil {
		return err
	}
	return t.queue(t.Waiting())
}

// Close ends every hold and every wait with lock.ErrClosed, deletes their nodes if the
// server can be reached, and waits for background work. A second call waits for the first.
func (e *Engine) Close() error { return e.closeOnce.Do(e.clk, e.close) }

func (e *Engine) close() error {
	e.closed.Store(true)
	e.stopSweeps()
	for _, h := range e.holds() {
		h.close()
	}
	e.stopEvents()       // only now, because the client may be closing too
	_ = e.keeper.Close() // no lease is left whose release could fail
	e.sweep()
	return nil
}
