// Package engine implements the locks of package consullock: sessions, attempts, waiting and
// leases. A [Target] says which keys a lock takes, and a [Backend] sends the requests.
package engine

import (
	"context"
	"fmt"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
)

// Engine is one locker: its sessions, its waiters and its leases.
type Engine struct {
	clk     clock.Clock
	cfg     Config
	backend Backend
	keeper  *lifecycle.Keeper
	reached atomic.Bool // the server has answered, so its address is right
	closed  atomic.Bool

	shared lifecycle.SharedSession[session] // for every grant without its own TTL; locked before mu

	mu     sync.Mutex
	live   []*session
	dead   []*session        // ended here, but perhaps not on the server
	queues map[string]*queue // the Acquire calls under way, by key
}

// New returns an engine, without sending a request. An invalid setting is lock.ErrInvalid.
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
	return en.clk.WithTimeout(ctx, en.cfg.requestTimeout(ttl))
}

// Ping checks that the server answers before ctx ends and knows the token.
func (en *Engine) Ping(ctx context.Context) error {
	if err := en.backend.Ping(ctx); err != nil {
		return fmt.Errorf("consullock: %w", err)
	}
	en.reached.Store(true)
	return nil
}
