package antipattern

import (
	"cmp"
	"context"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// UnconditionalDelete is WRONG: it releases by deleting the lock's key, whoever created it.
// A holder whose lease has expired deletes its successor's key, and a third client gets in,
// as with a plain DEL on Redis. Instead: delete in a transaction that compares the create
// revision, or only revoke the lease.
//
// It implements lock.Locker.
type UnconditionalDelete struct{ *HerdWatch }

// NewUnconditionalDelete takes the arguments of etcdlock.NewOnStore.
func NewUnconditionalDelete(store etcdlock.Store, cfg etcdlock.Config) (*UnconditionalDelete, error) {
	return newVariant[UnconditionalDelete](store, cfg, func(l *HerdWatch) { l.grant = (*session).grantWithPlainDelete })
}

func (s *session) grantWithPlainDelete(key string, revision int64) lock.Lease {
	grant := s.sessionGrant(key, revision)
	return &lease{Grant: grant, local: s.local, release: func(ctx context.Context) error {
		s.watchdog.Stop()
		_, err := s.txn(ctx, etcdlock.Txn{Then: []etcdlock.Op{etcdlock.Delete(key)}}) // the mistake: no comparison
		grant.End(lock.ErrReleased)
		return cmp.Or(err, s.close(ctx))
	}}
}
