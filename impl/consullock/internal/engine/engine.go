// Package engine implements the locks of package consullock: sessions, attempts, waiting and
// leases. A [Target] says which keys a lock takes, and a [Backend] sends the requests.
package engine

import (
	"context"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Engine is one locker: its sessions, its waiters and its leases.
type Engine struct {
	clk       clock.Clock
	cfg       Config
	backend   Backend
	keeper    *lifecycle.Keeper
	reached   atomic.Bool // the server has answered, so its address is right
	closed    atomic.Bool
	closeOnce lifecycle.CloseOnce

	shared lifecycle.SharedSession[session] // for grants without their own TTL; never call it under mu

	mu     sync.Mutex
	live   []*session
	dead   []*session        // ended here, but perhaps not on the server
	queues map[string]*queue // the Acquire calls under way, by key
}

// New returns an engine, without sending a request. An invalid setting is lock.ErrInvalid, and an
// unsafe one lock.ErrUnsafeServer.
func New(b Backend, cfg Config) (*Engine, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	en := &Engine{
		clk: cfg.Clock, cfg: cfg, backend: newThrottled(b, cfg.Clock),
		keeper: lifecycle.NewKeeper("consullock", cfg.Clock), queues: map[string]*queue{},
	}
	en.keeper.SetCheck(en.checkServer)
	return en, nil
}

// withTimeout returns the context for one request of a session with the given TTL.
func (en *Engine) withTimeout(ctx context.Context, ttl time.Duration) (context.Context, context.CancelFunc) {
	return en.clk.WithTimeout(ctx, lifecycle.RequestTimeout(en.cfg.RequestTimeout, ttl))
}

// Ping checks that the server answers before ctx ends, knows the token and passes the check of its settings.
func (en *Engine) Ping(ctx context.Context) error {
	err := en.backend.Ping(ctx)
	if err == nil {
		en.reached.Store(true)
		err = en.keeper.CheckServer(ctx)
	}
	return lifecycle.Wrapf(err, "consullock")
}

// Close ends all waits with lock.ErrClosed, releases all leases and destroys the
// sessions. A second call waits for the first.
func (en *Engine) Close() error { return en.closeOnce.Do(en.clk, en.close) }

func (en *Engine) close() error {
	en.closed.Store(true)
	var results []func() error
	for _, s := range en.sessions() {
		for _, h := range en.granted(s) {
			results = append(results, en.startRelease(h.lease))
		}
	}
	errs := []error{en.keeper.Close()}
	for _, result := range results {
		if err := result(); !errors.Is(err, lock.ErrNotHeld) {
			errs = append(errs, err)
		}
	}
	for _, s := range en.sessions() {
		s.grant.End(lock.ErrReleased)
		en.ended(s) // its timer may have come first, and not yet have called this
	}
	en.destroyEnded(context.Background())
	return errors.Join(errs...)
}

// startRelease ends l with lock.ErrReleased, before the Keeper can end it as lost. The
// returned function waits for the server's answer.
func (en *Engine) startRelease(l *lifecycle.Lease) func() error {
	ctx := context.Background()
	var err error
	done := lifecycle.Spawn(en.clk, func() { err = l.Release(ctx) })
	_ = l.Ended().Wait(ctx, clock.NoLimit) // Release ends it before it sends anything
	return func() error {
		_ = done.Wait(ctx, clock.NoLimit) // every request has a timeout
		return err
	}
}

func (en *Engine) sessions() []*session {
	en.mu.Lock()
	defer en.mu.Unlock()
	return slices.Clone(en.live)
}
