// Package engine joins the locks on Redis to the life cycle of a lease, and does
// their waiting. A [Protocol] decides what each kind of lock sends.
package engine

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/feed"
)

// Protocol is what one kind of lock says to Redis, through a [Conn]. Each method
// is one request, and safe to carry out twice for the same claim. Release also takes back a
// Grant that was [Aborted].
type Protocol interface {
	// Grant asks for the lock once.
	Grant(ctx context.Context, c Claim) (Outcome, error)
	// Renew gives the lease a full TTL from now and reports false when the
	// lock does not belong to the claim.
	Renew(ctx context.Context, c Claim) (bool, error)
	// Release gives the lock back, tells the waiters, and reports false when
	// the lock does not belong to the claim.
	Release(ctx context.Context, c Claim) (bool, error)
	// Remaining is the time after which a refused attempt is worth another try
	// even if nobody releases the lock. Zero means at once, a negative
	// duration that the time is not known. It is asked by waiters only.
	Remaining(ctx context.Context, c Claim, refused Outcome) (time.Duration, error)
}

// Outcome is the answer to Grant.
type Outcome struct {
	Granted  bool
	Token    lock.Token
	HasToken bool
	// PTTL is what was left of the holder's lease when the attempt was
	// refused, as Redis' command of that name tells it, where the protocol
	// learned it along with the refusal.
	PTTL int64

	// Spent means that a release of the claim may still be on its way. It would free
	// the claim's next grant, so the next attempt needs a new identity.
	Spent bool
}

// Engine implements lock.Locker for one protocol.
type Engine struct {
	// Watch, if an antipattern sets it, replaces the watchdog. It starts the renewal
	// of a lease and returns a function to call when the lease ends.
	Watch func(l *Lease, r lock.Renewal) (stop func())

	// Reentrant means that callers may name an owner. It is set, as the fields
	// below are, before the first use.
	Reentrant bool
	// Queued means that the protocol keeps a queue of those who wait: Release
	// also takes a claim out of it.
	Queued bool
	// OwnChannels means that each waiter listens on a channel of its own.
	OwnChannels bool
	// Drift is what to take off a TTL. Nil means nothing.
	Drift func(ttl time.Duration) time.Duration

	// Line lets a release wake one waiter. Nil means that it wakes all.
	Line Line
	// Calls means that releases call from a line in which this engine's waiters do not
	// stand: readers call writers.
	Calls bool

	rdb      Client
	protocol Protocol
	cfg      Config
	clk      clock.Clock
	keeper   *lifecycle.Keeper
	source   feed.Source
	lastWait atomic.Pointer[time.Time] // when the latest wait ended
	// A cluster refuses the line of every solitary key, which says nothing about other keys.
	bar, solitaryBar bar
}

// New checks cfg and fills in its defaults. The error is lock.ErrInvalid.
func New(rdb Client, protocol Protocol, cfg Config) (*Engine, error) {
	if rdb == nil {
		return nil, fmt.Errorf("redislock: %w: no Redis client", lock.ErrInvalid)
	}
	return newEngine(rdb, protocol, cfg)
}

// NewSilent makes an engine without notifications: those who wait go by the time
// that Remaining tells.
func NewSilent(protocol Protocol, cfg Config) (*Engine, error) {
	return newEngine(nil, protocol, cfg)
}

func newEngine(rdb Client, protocol Protocol, cfg Config) (*Engine, error) {
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, fmt.Errorf("redislock: %w", err)
	}
	e := &Engine{rdb: rdb, protocol: protocol, cfg: cfg, clk: cfg.Clock, keeper: lifecycle.NewKeeper("redislock", cfg.Clock)}
	e.bar.clk, e.solitaryBar.clk = cfg.Clock, cfg.Clock
	if rdb != nil {
		e.source = feed.NewSource(rdb, cfg.Clock)
		e.Adopt(rdb)
	}
	return e, nil
}

// Acquire implements lock.Locker.
func (e *Engine) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return e.run(ctx, key, opts, true)
}

// TryAcquire implements lock.Locker.
func (e *Engine) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return e.run(ctx, key, opts, false)
}

// ReleaseAs implements lock.Releaser.
func (e *Engine) ReleaseAs(ctx context.Context, key, owner string) error {
	if err := checkKey(key); err != nil {
		return e.keeper.Describe("release", key, err)
	}
	if owner == "" {
		return e.keeper.Describe("release", key, fmt.Errorf("%w: the owner is empty", lock.ErrInvalid))
	}
	return e.keeper.ReleaseAs(ctx, key, &request{protocol: e.protocol, claim: e.claim(key, owner, e.cfg.TTL)})
}

// Close ends all waits and releases all leases.
func (e *Engine) Close() error {
	defer e.source.Flush()
	return e.keeper.Close()
}

// Adopt notes whether rdb is connected. If it is, its address is right, and a
// failure to connect is an outage from the first Acquire on.
func (e *Engine) Adopt(rdb Client) {
	if r, ok := rdb.(*redis.Client); ok && r != nil && r.PoolStats().TotalConns > 0 {
		e.keeper.Reached()
	}
}

func (e *Engine) run(ctx context.Context, key string, opts []lock.Option, wait bool) (lock.Lease, error) {
	req := lock.NewRequest(opts...)
	c, err := e.newClaim(key, req)
	if err != nil {
		return nil, e.keeper.Describe("acquire", key, err)
	}
	a := &acquisition{engine: e, request: &request{protocol: e.protocol, claim: c}}
	granted, err := e.keeper.Acquire(ctx, key, req, func(call *lifecycle.Call) (_ *lifecycle.Lease, err error) {
		if a.Call = call; wait {
			err = a.wait(ctx)
		} else {
			err = a.try(ctx)
		}
		return a.lease, err
	})
	if err != nil {
		return nil, err
	}
	l := &Lease{granted, a.request}
	if e.Watch != nil && !c.Fixed {
		l.OnEnd(e.Watch(l, lock.Renewal{Every: e.cfg.renewEvery(c.TTL), Timeout: c.Timeout}))
	}
	return l, nil
}

// UntilExpired turns an answer of PTTL into a time to wait. Redis keeps a key
// to the end of the millisecond in which it expires, hence one more. A key that
// is gone (−2) need not be waited for; one without a TTL (−1) has no end.
func UntilExpired(pttl int64) time.Duration {
	switch pttl {
	case -2:
		return 0
	case -1:
		return -1
	}
	return time.Duration(pttl+1) * time.Millisecond
}
