package antipattern

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// HerdWatch is WRONG: all waiters watch the one key that is the lock, so every release
// wakes them all. With n waiters a hand-off costs n requests, serving all of them costs n²,
// and the order is random. Instead: use a queue of keys, in which each waiter watches its
// predecessor.
//
// It implements lock.Locker, and does give mutual exclusion.
type HerdWatch struct {
	base
	// The other locks on a single key embed HerdWatch and replace one of these steps.
	wait  func(s *session, ctx context.Context, key string, refused int64) error
	grant func(s *session, key string, revision int64) lock.Lease
}

// NewHerdWatch takes the arguments of etcdlock.NewOnStore.
func NewHerdWatch(store etcdlock.Store, cfg etcdlock.Config) (*HerdWatch, error) {
	b, err := newBase(store, cfg)
	if err != nil {
		return nil, err
	}
	return &HerdWatch{base: b, wait: (*session).waitForDelete, grant: (*session).grant}, nil
}

// newVariant returns a HerdWatch in which mistake has replaced a step.
func newVariant[T ~struct{ *HerdWatch }](store etcdlock.Store, cfg etcdlock.Config, mistake func(*HerdWatch)) (*T, error) {
	l, err := NewHerdWatch(store, cfg)
	if err != nil {
		return nil, err
	}
	mistake(l)
	return &T{l}, nil
}

// Acquire implements lock.Locker.
func (l *HerdWatch) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.acquire(ctx, key, opts, true)
}

// TryAcquire implements lock.Locker.
func (l *HerdWatch) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.acquire(ctx, key, opts, false)
}

func (l *HerdWatch) acquire(ctx context.Context, key string, opts []lock.Option, waits bool) (lock.Lease, error) {
	s, err := l.open(ctx, key, opts)
	if err != nil {
		return nil, err
	}
	for {
		revision, created, err := s.create(ctx, key)
		switch {
		case err != nil:
			return nil, s.giveUp(ctx, key, err)
		case created:
			return l.grant(s, key, revision), nil
		case !waits:
			return nil, s.giveUp(ctx, key, errBusy)
		}
		if err := l.wait(s, ctx, key, revision); err != nil { // the mistake: every waiter watches this key
			return nil, s.giveUp(ctx, key, err)
		}
	}
}

// create takes the lock if there is no such key.
func (s *session) create(ctx context.Context, key string) (revision int64, created bool, err error) {
	res, err := s.txn(ctx, etcdlock.Txn{
		If:   []etcdlock.Compare{{Key: key, CreateRevision: 0}},
		Then: []etcdlock.Op{etcdlock.Put(key, s.owner, s.id)},
	})
	if err == nil && res.Succeeded && !s.clk.Now().Before(s.local.Deadline()) {
		err = lock.ErrSessionExpired // the answer came after the lease had ended
	}
	return res.Revision, res.Succeeded, err
}

// waitForDelete sets the watch and then reads again, so that no deletion is missed.
func (s *session) waitForDelete(ctx context.Context, key string, _ int64) error {
	watch, err := s.store.Watch(ctx, key)
	if err != nil {
		return err
	}
	defer watch.Close()
	res, err := s.txn(ctx, etcdlock.Txn{Then: []etcdlock.Op{etcdlock.Get(key)}})
	if err != nil || len(res.Read[0]) == 0 {
		return err
	}
	return watch.WaitDeleted(ctx)
}

// grant returns a lease that ends with the session, and is released by compare-and-delete.
func (s *session) grant(key string, revision int64) lock.Lease {
	grant := s.sessionGrant(key, revision)
	return &lease{Grant: grant, local: s.local, release: s.compareAndDelete(grant, key, revision)}
}
