package redislock

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/line"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

// locker has the methods that all kinds of lock share.
type locker struct {
	engine  *engine.Engine
	servers *conns // a pointer keeps the lockers comparable
}

// conns lead to the one Redis of a lock, or to those of a Redlock.
type conns []engine.Conn

// newLocker returns a locker whose waiters stand in the line of a one-key lock.
func newLocker(rdb Client, p engine.Protocol, cfg Config) (locker, error) {
	e, err := engine.New(rdb, p, engine.Config(cfg))
	if err != nil {
		return locker{}, err
	}
	conn := engine.NewConn(rdb, cfg.Clock)
	e.Line = line.Line{Conn: conn}
	e.SetCheck(engine.Needs{Tokens: cfg.Fencing}, conn)
	return locker{e, &conns{conn}}, nil
}

// Acquire implements lock.Locker. Without contention it sends one request.
// Otherwise it waits for a release or for the end of the holder's lease, also through
// an outage; see Ping.
//
// A key that is empty or longer than 1024 bytes, and a TTL below 10 ms, is
// lock.ErrInvalid. A request without an answer is taken back. If that cannot be
// confirmed, the error is also lock.ErrUnknownOutcome, and the lock may stay taken
// for one TTL.
func (l locker) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.engine.Acquire(ctx, key, opts...)
}

// TryAcquire implements lock.Locker. It sends one request; its errors are those
// of Acquire.
func (l locker) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.engine.TryAcquire(ctx, key, opts...)
}

// ReleaseAs implements lock.Releaser.
func (l locker) ReleaseAs(ctx context.Context, key, owner string) error {
	return l.engine.ReleaseAs(ctx, key, owner)
}

// Ping checks that the server answers, or a majority of a Redlock's servers. Until a
// server has answered once, Acquire takes a failure to connect for a wrong address and
// returns it. After that it waits.
//
// Ping refuses a *redis.Client that leads to a replica, a sentinel or one shard of
// several, and checks the server's settings as the first Acquire would; see the package
// comment. It waits until the deadline of ctx, or without one for Config.RequestTimeout.
func (l locker) Ping(ctx context.Context) error {
	err := l.onMajority(func(_ int, conn engine.Conn) error {
		err := l.engine.Ping(ctx, conn)
		if err == nil {
			conn.Preload(ctx, lua.Release.Source, lua.FairRelease.Source, lua.ReentrantRelease.Source)
		}
		return err
	})
	if err == nil || errors.Is(err, engine.ErrReplica) {
		err = cmp.Or(l.engine.CheckServer(ctx), err)
	}
	if err != nil {
		return fmt.Errorf("redislock: ping: %w", err)
	}
	return nil
}

// onMajority calls f for all servers at once, and fails unless most of them succeed.
func (l locker) onMajority(f func(i int, conn engine.Conn) error) error {
	all := *l.servers
	errs := make([]error, len(all))
	lifecycle.Together(all[0].Clock(), len(all), func(i int) { errs[i] = f(i, all[i]) })
	errs = slices.DeleteFunc(errs, func(err error) bool { return err == nil })
	switch up := len(all) - len(errs); {
	case up > len(all)/2:
		return nil
	case len(all) == 1:
		return errs[0]
	default:
		return fmt.Errorf("%d of %d servers answer without an error, which is no majority: %w", up, len(all), errs[0])
	}
}

// Close ends all waits with lock.ErrClosed and releases all leases. It leaves the
// Redis client open. A locker without leases and waits needs no Close.
func (l locker) Close() error { return l.engine.Close() }

// withDoubt adds lock.ErrUnknownOutcome to the error of a request that may have had
// an effect. Nil stays nil.
func withDoubt(err error) error {
	if err == nil || engine.ChangedNothing(err) {
		return err
	}
	return fmt.Errorf("%w: %w", lock.ErrUnknownOutcome, err)
}

// refuseFencing refuses a setting that would promise what a kind of lock cannot
// keep.
func refuseFencing(cfg Config, because string) error {
	if cfg.Fencing {
		return fmt.Errorf("redislock: %w: no fencing tokens here: %s", lock.ErrInvalid, because)
	}
	return nil
}
