package antipattern

import (
	"context"
	"time"

	"github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// IgnoreKeepAlive is WRONG: it sends keep-alives and ignores the answers, like code that
// discards the channel of clientv3's KeepAlive. When they stop arriving, or etcd reports
// that the lease is gone, the holder keeps working beside its successor. Instead: count a
// deadline from the last answered keep-alive, and stop by then.
//
// It implements lock.Locker. Its leases end only when they are released.
type IgnoreKeepAlive struct{ *HerdWatch }

// NewIgnoreKeepAlive takes the arguments of etcdlock.NewOnStore.
func NewIgnoreKeepAlive(store etcdlock.Store, cfg etcdlock.Config) (*IgnoreKeepAlive, error) {
	return newVariant[IgnoreKeepAlive](store, cfg, func(l *HerdWatch) { l.grant = (*session).grantWithoutDeadline })
}

// grantWithoutDeadline replaces the watchdog with one that ignores the answers.
func (s *session) grantWithoutDeadline(key string, revision int64) lock.Lease {
	s.watchdog.Stop()
	grant := lock.NewGrant(s.clk, s.info(key, revision))
	s.watchdog = lock.StartWatchdog(s.clk, grant, lock.Renewal{
		Every: s.cfg.TTL / 3, Timeout: s.cfg.RequestTimeout, Renew: s.keepAliveUnchecked,
	})
	return &lease{Grant: grant, local: grant, release: s.compareAndDelete(grant, key, revision)}
}

// keepAliveUnchecked makes the mistake.
func (s *session) keepAliveUnchecked(ctx context.Context) (time.Time, error) {
	_, _ = s.store.KeepAlive(ctx, s.id)
	return time.Time{}, nil
}
