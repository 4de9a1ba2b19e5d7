package antipattern

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/consullock"
	"github.com/lockstep-sim/lockstep/impl/consullock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// watchWait is Consul's default limit for a blocking query.
const watchWait = 5 * time.Minute

// BrokenWatch is WRONG: the holder watches its key, and mistakes a failed query for the
// loss of the lock. It stops working and sees nothing to release, while its session
// is still renewed and keeps the key. Instead: after an error, retry while the
// lease lasts, and always release.
//
// It implements lock.Locker.
type BrokenWatch struct {
	locker
	backend engine.Backend
	clk     clock.Clock
}

// NewBrokenWatch takes the arguments of consullock.New.
func NewBrokenWatch(client *api.Client, cfg consullock.Config) (*BrokenWatch, error) {
	b := engine.API{Client: client}
	l, err := newLocker(b, cfg, oneKey)
	if err != nil {
		return nil, err
	}
	return &BrokenWatch{l, b, clock.Or(cfg.Clock)}, nil
}

// Acquire implements lock.Locker.
func (b *BrokenWatch) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return b.watched(b.locker.Acquire(ctx, key, opts...))
}

// TryAcquire implements lock.Locker.
func (b *BrokenWatch) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return b.watched(b.locker.TryAcquire(ctx, key, opts...))
}

func (b *BrokenWatch) watched(lease lock.Lease, err error) (lock.Lease, error) {
	if err != nil {
		return nil, err
	}
	l := &watchedLease{Lease: lease.(*lifecycle.Lease)}
	ctx, cancel := context.WithCancel(context.Background())
	l.OnEnd(cancel)
	b.clk.Go(func() { l.monitor(ctx, b.backend) })
	return l, nil
}

type watchedLease struct {
	*lifecycle.Lease
	gaveUp atomic.Bool
}

func (l *watchedLease) monitor(ctx context.Context, b engine.Backend) {
	for since := uint64(0); ; {
		e, index, err := b.WatchKey(ctx, l.Key(), since, watchWait)
		if ctx.Err() != nil {
			return
		}
		if err != nil || e.Session == "" || e.Owner != l.Owner() { // the mistake: an error says nothing about the key
			l.gaveUp.Store(true)
			l.End(lock.ErrLost)
			return
		}
		since = index
	}
}

// Release implements lock.Lease.
func (l *watchedLease) Release(ctx context.Context) error {
	if l.gaveUp.Load() {
		return lock.ErrNotHeld
	}
	return l.Lease.Release(ctx)
}
