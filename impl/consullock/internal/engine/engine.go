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

	mu      sync.Mutex
	shared  *session // carries every grant without a TTL of its own
	opening *opening // of the next shared session
	live    []*session
	dead    []*session       // ended here, but perhaps not on the server
	lines   map[string]*line // the Acquire calls under way, by key
}

// New makes an engine. It sends nothing. A setting that cannot work is
// lock.ErrInvalid.
func New(b Backend, cfg Config) (*Engine, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, err
	}
	en := &Engine{
		clk: cfg.Clock, cfg: cfg, backend: newRationed(b, cfg.Clock),
		keeper: lifecycle.NewKeeper("consullock", cfg.Clock), lines: map[string]*line{},
	}
	en.keeper.SetCheck(en.checkServer)
	return en, nil
}

// limited returns the context for one request on behalf of a session with the given TTL.
func (en *Engine) limited(ctx context.Context, ttl time.Duration) (context.Context, context.CancelFunc) {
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
