package antipattern

import (
	"cmp"
	"context"
	"errors"
	"time"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// lease is one grant.
type lease struct {
	*lock.Grant
	local   *lock.Grant // has the deadline: the session's grant, or the lease's own
	release func(ctx context.Context) error
}

// Deadline implements lock.Lease.
func (l *lease) Deadline() time.Time { return l.local.Deadline() }

// Release implements lock.Lease.
func (l *lease) Release(ctx context.Context) error {
	return lifecycle.Wrapf(l.release(ctx), "antipattern: release %q", l.Key())
}

// info describes a grant whose key was created at revision.
func (s *session) info(key string, revision int64) lock.GrantInfo {
	return lock.GrantInfo{Key: key, Owner: s.owner, Token: lock.Token(revision), HasToken: true}
}

// sessionGrant returns a grant that ends with the session.
func (s *session) sessionGrant(key string, revision int64) *lock.Grant {
	grant := lock.NewGrant(s.clk, s.info(key, revision))
	s.local.OnEnd(func() { grant.End(s.local.Err()) })
	return grant
}

// compareAndDelete returns the correct release: it ends the lease, and deletes the key if
// its create revision is unchanged. It does so even after the local deadline, because the
// key may still block the lock.
func (s *session) compareAndDelete(grant *lock.Grant, key string, revision int64) func(context.Context) error {
	return func(ctx context.Context) error {
		held := grant.End(lock.ErrReleased)
		if !held && errors.Is(grant.Err(), lock.ErrReleased) {
			return lock.ErrNotHeld // by an earlier call
		}
		s.watchdog.Stop()
		res, err := s.txn(ctx, etcdlock.Txn{
			If:   []etcdlock.Compare{{Key: key, CreateRevision: revision}},
			Then: []etcdlock.Op{etcdlock.Delete(key)},
		})
		err = cmp.Or(err, s.close(ctx))
		if err == nil && !(held && res.Succeeded) {
			return lock.ErrNotHeld
		}
		return err
	}
}
