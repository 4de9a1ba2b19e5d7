package antipattern

import (
	"context"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
)

// QuittingWatchdog is WRONG: its watchdog stops at the first error and tells nobody.
// The holder relies on the watchdog alone, so it works on after the key has expired.
// Instead: retry while the lease lasts, and end the lease at a local deadline.
//
// It implements lock.Locker.
type QuittingWatchdog struct {
	*engine.Engine
	clk clock.Clock
}

// NewQuittingWatchdog takes the arguments of redislock.New.
func NewQuittingWatchdog(rdb redislock.Client, cfg redislock.Config) (*QuittingWatchdog, error) {
	q := &QuittingWatchdog{clk: clock.Or(cfg.Clock)}
	e, err := newEngine(rdb, cfg, engine.Kind{Protocol: correct(rdb, cfg), Waiting: engine.InQueue, Watchdog: q.watch})
	if err != nil {
		return nil, err
	}
	q.Engine = e
	return q, nil
}

// Acquire implements lock.Locker.
func (q *QuittingWatchdog) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return hideDeadline(q.Engine.Acquire(ctx, key, opts...))
}

// TryAcquire implements lock.Locker.
func (q *QuittingWatchdog) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return hideDeadline(q.Engine.TryAcquire(ctx, key, opts...))
}

func (q *QuittingWatchdog) watch(l *engine.Lease, r lock.Renewal) (stop func()) {
	due := l.Deadline().Add(r.Every - engine.SpecOf(l).TTL)
	l.Extend(due.AddDate(100, 0, 0)) // from now on only the watchdog ends the lease
	ctx, cancel := context.WithCancel(context.Background())
	q.clk.Go(func() {
		for q.clk.Sleep(ctx, due.Sub(q.clk.Now())) == nil {
			due = q.clk.Now().Add(r.Every)
			if err := l.Renew(ctx); err != nil {
				return // the mistake
			}
		}
	})
	return cancel
}

// noDeadline is a lease that hides its deadline.
type noDeadline struct{ *engine.Lease }

func (noDeadline) Deadline() time.Time { return time.Time{} }

func hideDeadline(lease lock.Lease, err error) (lock.Lease, error) {
	if l, ok := lease.(*engine.Lease); ok && !engine.SpecOf(l).Fixed {
		return noDeadline{l}, nil
	}
	return lease, err
}
