// Package sqlengine runs leases that live in a database table: it limits and retries
// requests, polls, and waits through outages. A [Protocol] supplies the statements, and
// package lifecycle renews and ends the leases.
package sqlengine

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Protocol sends the statements of one kind of lock. Each method is atomic, and safe to
// retry with the same spec.
type Protocol interface {
	// Grant asks for the lock once. It reports false if another owner has it.
	Grant(ctx context.Context, spec LeaseSpec) (lock.Token, bool, error)
	// Renew gives the lease a full TTL from now. It reports false if the lease is lost.
	Renew(ctx context.Context, spec LeaseSpec) (bool, error)
	// Release frees the lock. It reports false if the lease is lost.
	Release(ctx context.Context, spec LeaseSpec) (bool, error)
}

// Engine implements lock.Locker for one protocol.
type Engine struct {
	protocol Protocol
	cfg      Config
	clk      clock.Clock
	keeper   *lifecycle.Keeper
	waiters  *Waiters
}

// Lease is the type of an engine's leases.
type Lease = lifecycle.Lease

// New checks cfg and fills in its defaults. The error is lock.ErrInvalid.
func New(protocol Protocol, cfg Config) (*Engine, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", cfg.Name, err)
	}
	keeper := lifecycle.NewKeeper(cfg.Name, cfg.Clock)
	if cfg.Server.DB != nil {
		cfg.Server.Table.Attach(cfg.Server, keeper, cfg.Clock)
		keeper.SetCheck(cfg.Server.Check(cfg.Clock, cfg.RequestTimeout))
	}
	return &Engine{protocol: protocol, cfg: cfg, clk: cfg.Clock, keeper: keeper, waiters: newWaiters(cfg)}, nil
}

// Acquire implements lock.Locker.
func (e *Engine) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return e.run(ctx, key, opts, e.isOutage, (*request).acquire)
}

// TryAcquire implements lock.Locker.
func (e *Engine) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return e.run(ctx, key, opts, nil, (*request).attempt)
}

// ReleaseAs implements lock.Releaser.
func (e *Engine) ReleaseAs(ctx context.Context, key, owner string) error {
	return Admin{e}.ReleaseWith(ctx, e.protocol, key, owner)
}

// Close ends all waits and releases all leases. It may be called more than once.
func (e *Engine) Close() error { return e.keeper.Close() }

// Wake makes one waiter for key retry at once.
func (e *Engine) Wake(key string) { e.waiters.wake(key) }

// WakeAll makes one waiter for each key retry at once.
func (e *Engine) WakeAll() { e.waiters.wakeAll() }

// isOutage reports whether a waiter retries after err.
func (e *Engine) isOutage(err error) bool {
	return e.class(err).Transient() || Outage(e.keeper, e.cfg.Dialect, err)
}

func (e *Engine) run(
	ctx context.Context, key string, opts []lock.Option, waitsThrough func(error) bool,
	acquire func(*request, context.Context, *lifecycle.Call) (*Lease, error),
) (lock.Lease, error) {
	req := lock.NewRequest(opts...)
	spec, err := e.newSpec(key, req)
	if err != nil {
		return nil, e.keeper.Describe("acquire", key, err)
	}
	lease, err := e.keeper.Acquire(ctx, key, req, waitsThrough, func(call *lifecycle.Call) (*Lease, error) {
		return acquire(&request{e, e.protocol, spec}, ctx, call)
	})
	if err != nil {
		return nil, err
	}
	return lease, nil
}
