// Package sqlengine runs leases that live in a database table: it limits and
// repeats requests, polls, and sits out outages. A [Protocol] supplies the
// statements, and package lifecycle the life of a lease.
package sqlengine

import (
	"cmp"
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Protocol is what one kind of lock says to the database. Each method either
// takes full effect or none, and is safe to carry out twice for the same claim.
type Protocol interface {
	// Grant asks for the lock once and reports false when somebody else has it.
	Grant(ctx context.Context, c Claim) (lock.Token, bool, error)
	// Renew gives the lease a full TTL from now and reports false when the
	// lock does not belong to the claim.
	Renew(ctx context.Context, c Claim) (bool, error)
	// Release gives the lock back and reports false when it does not belong to
	// the claim.
	Release(ctx context.Context, c Claim) (bool, error)
}

// Engine implements lock.Locker for one protocol.
type Engine struct {
	protocol Protocol
	cfg      Config
	clk      clock.Clock
	keeper   *lifecycle.Keeper
	waiting  *Waiters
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
		keeper.SetCheck(cfg.Server.Check(cfg.Clock, cfg.RequestTimeout))
	}
	return &Engine{protocol: protocol, cfg: cfg, clk: cfg.Clock, keeper: keeper, waiting: newWaiters(cfg)}, nil
}

// Acquire implements lock.Locker.
func (e *Engine) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return e.run(ctx, key, opts, (*request).acquire)
}

// TryAcquire implements lock.Locker.
func (e *Engine) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return e.run(ctx, key, opts, (*request).attempt)
}

// ReleaseAs implements lock.Releaser.
func (e *Engine) ReleaseAs(ctx context.Context, key, owner string) error {
	return e.releaseAs(ctx, e.protocol, key, owner)
}

func (e *Engine) releaseAs(ctx context.Context, p Protocol, key, owner string) error {
	if err := cmp.Or(CheckName("key", key), CheckName("owner", owner)); err != nil {
		return e.keeper.Describe("release", key, err)
	}
	return e.keeper.ReleaseAs(ctx, key, &request{e, p, Claim{Key: key, Owner: owner, ID: owner, TTL: e.cfg.TTL}})
}

// Close ends all waits and releases all leases. It may be called more than once.
func (e *Engine) Close() error { return e.keeper.Close() }

// Wake lets one waiter of this engine look again at the lock named key.
func (e *Engine) Wake(key string) { e.waiting.wake(key) }

// WakeAll does that for every lock that is waited for.
func (e *Engine) WakeAll() { e.waiting.wakeAll() }

func (e *Engine) run(
	ctx context.Context, key string, opts []lock.Option,
	how func(*request, context.Context, *lifecycle.Call) (*Lease, error),
) (lock.Lease, error) {
	req := lock.NewRequest(opts...)
	c, err := e.newClaim(key, req)
	if err != nil {
		return nil, e.keeper.Describe("acquire", key, err)
	}
	lease, err := e.keeper.Acquire(ctx, key, req, func(call *lifecycle.Call) (*Lease, error) {
		return how(&request{e, e.protocol, c}, ctx, call)
	})
	if err != nil {
		return nil, err
	}
	return lease, nil
}
