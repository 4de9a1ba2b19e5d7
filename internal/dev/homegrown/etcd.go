package homegrown

import (
	"context"
	"errors"
	"math/rand/v2"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Etcd returns a lock on the key "/mutex/NAME", with an etcd lease for each attempt.
func Etcd(store etcdlock.Store, cfg Config) lock.Locker {
	return &locker{cfg, func(key, owner string) claim {
		c := &etcdClaim{
			store: store,
			cfg:   cfg,
			key:   "/mutex/" + key,
			owner: owner,
			id:    etcdlock.LeaseID(rand.Int64() | 1),
		}
		return claim{take: c.take, renew: c.renew, free: c.free}
	}}
}

type etcdClaim struct {
	store      etcdlock.Store
	cfg        Config
	key, owner string
	id         etcdlock.LeaseID
}

func (c *etcdClaim) take(ctx context.Context) (bool, error) {
	_, err := c.store.Grant(ctx, c.id, c.cfg.TTL)
	if err == nil && c.cfg.Mistake != StaleLease {
		_, err = c.store.KeepAlive(ctx, c.id)
	}
	if err != nil {
		return false, err
	}
	if c.cfg.Mistake != LeaseAttachedLater {
		created, err := c.put(ctx, 0, c.id)
		return created != 0, err
	}
	created, err := c.put(ctx, 0, 0)
	if created != 0 {
		created, err = c.put(ctx, created, c.id)
	}
	return created != 0, err
}

// put writes the key if it has the given create revision. Its result is that of owned.
func (c *etcdClaim) put(ctx context.Context, created int64, id etcdlock.LeaseID) (int64, error) {
	return c.owned(c.store.Txn(ctx, etcdlock.Txn{
		If:   []etcdlock.Compare{{Key: c.key, CreateRevision: created}},
		Then: []etcdlock.Op{etcdlock.Put(c.key, c.owner, id), etcdlock.Get(c.key)},
		Else: []etcdlock.Op{etcdlock.Get(c.key)},
	}))
}

// owned returns the create revision of the key that r read, or 0 if it is not the claim's.
func (c *etcdClaim) owned(r etcdlock.Result, err error) (int64, error) {
	for _, read := range r.Read {
		if len(read) == 1 && read[0].Value == c.owner {
			return read[0].CreateRevision, nil
		}
	}
	return 0, err
}

func (c *etcdClaim) renew(ctx context.Context) (bool, error) {
	defer func() { // after a timeout, the next request would be stuck behind this one
		if r, ok := c.store.(interface{ Reconnect() }); ok && ctx.Err() != nil {
			r.Reconnect()
		}
	}()
	if _, err := c.store.KeepAlive(ctx, c.id); err != nil {
		return leaseExisted(err)
	}
	created, err := c.owned(c.store.Txn(ctx, etcdlock.Txn{Then: []etcdlock.Op{etcdlock.Get(c.key)}}))
	return created != 0, err
}

func (c *etcdClaim) free(ctx context.Context) (bool, error) {
	return leaseExisted(c.store.Revoke(ctx, c.id))
}

func leaseExisted(err error) (bool, error) {
	if errors.Is(err, etcdlock.ErrLeaseNotFound) {
		return false, nil
	}
	return err == nil, err
}
