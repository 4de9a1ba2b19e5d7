package antipattern

import (
	"context"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// ImmortalSession is WRONG: it assumes that the session never expires. It keeps no local
// deadline and ignores the client's expiry event. A holder that was cut off or paused for
// longer than the session timeout believes in a lock that another client holds. Instead:
// end the lease one timeout after the last answered request, and when the session ends.
//
// It implements lock.Locker.
type ImmortalSession struct{ mutex }

// NewImmortalSession takes the arguments of zklock.New.
func NewImmortalSession(conn zkconn.Conn, cfg zklock.Config) (*ImmortalSession, error) {
	if conn != nil {
		conn = immortal{conn}
	}
	return newLock[ImmortalSession](conn, cfg, func(*engine.Spec) {})
}

// Acquire implements lock.Locker.
func (l *ImmortalSession) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return lifecycle.WithoutDeadline(l.mutex.Acquire(ctx, key, opts...))
}

// TryAcquire implements lock.Locker.
func (l *ImmortalSession) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return lifecycle.WithoutDeadline(l.mutex.TryAcquire(ctx, key, opts...))
}

// forEver is longer than anything runs.
const forEver = 100 * 365 * 24 * time.Hour

// immortal makes the mistake.
type immortal struct{ zkconn.Conn }

// Session implements zkconn.Conn.
func (c immortal) Session() zkconn.Session {
	return zkconn.Session{ID: c.Conn.Session().ID, Timeout: forEver}
}

// OnSessionEnd implements zkconn.Conn.
func (c immortal) OnSessionEnd(func(id int64)) (stop func()) { return func() {} }
