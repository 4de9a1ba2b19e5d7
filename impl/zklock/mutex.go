package zklock

import (
	"context"

	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// Mutex grants every key to one owner at a time. It implements lock.Locker, and
// its leases implement lock.Renewer.
//
// With lock.WithOwner it is reentrant within one Mutex: an owner that holds the lock gets
// another lease on the same node, with the same token and without a request. The last
// release deletes the node. ZooKeeper knows nothing of owners, so without an owner, or in
// another process, a second Acquire queues after the first.
type Mutex struct{ queues }

// New returns a mutex on conn, without sending a request. The caller must close conn after
// the Mutex. An invalid setting is lock.ErrInvalid.
func New(conn zkconn.Conn, cfg Config) (*Mutex, error) {
	return newLock[Mutex](conn, cfg, engine.NewSpec(engine.Exclusive, engine.Mutex{}))
}

// Acquire implements lock.Locker. Without contention it sends two requests, and
// two more if the key's node is missing.
//
// A key that is empty or longer than 1024 bytes is lock.ErrInvalid, and so is
// lock.WithTTL: a lease lives with the session. lock.WithFixedLease ends the
// lease by itself, after which the client deletes the node; if the client is gone
// by then, the node goes with the session.
//
// Acquire waits through an outage, throttling or an exceeded quota until ctx ends. It
// keeps its place in the queue while its session lives, and queues again if the session
// has timed out. A session that the server ends before its time is lock.ErrSessionExpired.
//
// If a failed call cannot delete its node at once, the error is also
// lock.ErrUnknownOutcome, and the deletion goes on in the background.
func (m *Mutex) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return m.engine.Acquire(ctx, m.spec, key, true, opts)
}

// TryAcquire implements lock.Locker. It queues for a moment, and returns
// lock.ErrHeld if somebody is ahead. It retries an unanswered request for one
// RequestTimeout, and gives up as soon as no server can be reached.
func (m *Mutex) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return m.engine.Acquire(ctx, m.spec, key, false, opts)
}
