package antipattern

import (
	"cmp"
	"context"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// GrantedWithoutKey is WRONG: a waiter takes the lock when no key is ahead, without checking
// that its own key still exists. If its lease expired during the wait, it is granted a lock
// that anybody can get, as once happened with etcd's own mutex (etcd-io/etcd issue 11456).
// Instead: read the own key too, and fail if it is gone.
//
// It implements lock.Locker. Its leases end only when they are released.
type GrantedWithoutKey struct{ base }

// NewGrantedWithoutKey takes the arguments of etcdlock.NewOnStore.
func NewGrantedWithoutKey(store etcdlock.Store, cfg etcdlock.Config) (*GrantedWithoutKey, error) {
	b, err := newBase(store, cfg)
	if err != nil {
		return nil, err
	}
	return &GrantedWithoutKey{b}, nil
}

// entry is a key in the queue.
type entry struct {
	*session
	prefix   string
	key      string
	revision int64
}

// Acquire implements lock.Locker.
func (l *GrantedWithoutKey) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.acquire(ctx, key, opts, true)
}

// TryAcquire implements lock.Locker.
func (l *GrantedWithoutKey) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.acquire(ctx, key, opts, false)
}

func (l *GrantedWithoutKey) acquire(ctx context.Context, key string, opts []lock.Option, waits bool) (lock.Lease, error) {
	s, err := l.open(ctx, key, opts)
	if err != nil {
		return nil, err
	}
	e := &entry{session: s, prefix: key + "/", key: key + "/" + s.owner}
	if err := e.lockWithoutOwnKey(ctx, waits); err != nil {
		return nil, s.giveUp(ctx, key, err)
	}
	grant := lock.NewGrant(e.clk, e.info(key, e.revision)) // it does not end with the session
	return &lease{Grant: grant, local: grant, release: e.compareAndDelete(grant, e.key, e.revision)}, nil
}

func (e *entry) lockWithoutOwnKey(ctx context.Context, waits bool) error {
	revision, created, err := e.create(ctx, e.key)
	if err != nil || !created { // the key exists only if an owner id was used twice
		return cmp.Or(err, errBusy)
	}
	e.revision = revision
	for {
		// The mistake: it reads only older keys, and not its own.
		res, err := e.txn(ctx, etcdlock.Txn{Then: []etcdlock.Op{etcdlock.Newest(e.prefix, 1, revision-1)}})
		switch {
		case err != nil, len(res.Read[0]) == 0:
			return err
		case !waits:
			return errBusy
		}
		if err := e.waitForDelete(ctx, res.Read[0][0].Key, revision); err != nil {
			return err
		}
	}
}
