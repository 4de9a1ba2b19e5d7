package antipattern

import (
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
	e, err := l.enqueue(ctx, key, opts)
	if err != nil {
		return nil, err
	}
	for {
		ahead, err := e.ahead(ctx)
		if err == nil && ahead == "" {
			return e.grantIgnoringSession(key), nil
		}
		if err == nil {
			err = e.waitForDelete(ctx, ahead, e.revision)
		}
		if err != nil {
			return nil, e.giveUp(ctx, key, err)
		}
	}
}

// TryAcquire implements lock.Locker.
func (l *GrantedWithoutKey) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	e, err := l.enqueue(ctx, key, opts)
	if err != nil {
		return nil, err
	}
	ahead, err := e.ahead(ctx)
	switch {
	case err != nil:
		return nil, e.giveUp(ctx, key, err)
	case ahead != "":
		return nil, e.giveUp(ctx, key, errBusy)
	}
	return e.grantIgnoringSession(key), nil
}

// enqueue puts a key at the end of the queue.
func (l *GrantedWithoutKey) enqueue(ctx context.Context, key string, opts []lock.Option) (*entry, error) {
	s, err := l.open(ctx, key, opts)
	if err != nil {
		return nil, err
	}
	e := &entry{session: s, prefix: key + "/", key: key + "/" + s.owner}
	created := false
	e.revision, created, err = s.create(ctx, e.key)
	if err == nil && !created {
		err = errBusy // an owner name was used twice
	}
	if err != nil {
		return nil, s.giveUp(ctx, key, err)
	}
	return e, nil
}

// ahead makes the mistake: it reads the keys that were created before its own,
// and not its own.
func (e *entry) ahead(ctx context.Context) (key string, err error) {
	res, err := e.txn(ctx, etcdlock.Txn{
		Then: []etcdlock.Op{etcdlock.Newest(e.prefix, 1, e.revision-1)},
	})
	if err != nil || len(res.Read[0]) == 0 {
		return "", err
	}
	return res.Read[0][0].Key, nil
}

// grantIgnoringSession returns a lease that does not end with the session.
func (e *entry) grantIgnoringSession(key string) lock.Lease {
	grant := lock.NewGrant(e.clk, e.info(key, e.revision))
	return &lease{Grant: grant, local: grant, release: e.compareAndDelete(grant, e.key, e.revision)}
}
