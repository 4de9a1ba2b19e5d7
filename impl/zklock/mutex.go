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
type Mutex struct{ engine *engine.Engine }

var exclusive = engine.NewSpec(engine.Exclusive, engine.Mutex{})

// New returns a mutex on conn, without sending a request. The caller must close conn after
// the Mutex. An invalid setting is lock.ErrInvalid.
func New(conn zkconn.Conn, cfg Config) (*Mutex, error) {
	e, err := engine.New(conn, engine.Config(cfg))
	if err != nil {
		return nil, err
	}
	return &Mutex{engine: e}, nil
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
	return m.engine.Acquire(ctx, exclusive, key, true, opts)
}

// TryAcquire implements lock.Locker. It queues for a moment, and returns
// lock.ErrHeld if somebody is ahead. It retries an unanswered request for one
// RequestTimeout, and gives up as soon as no server can be reached.
func (m *Mutex) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return m.engine.Acquire(ctx, exclusive, key, false, opts)
}

// Inspect implements lock.Inspector. Holders and waiters are named after their
// nodes. Holder.Owner is the id from Config.NewOwner: ZooKeeper does not know the
// owner of lock.WithOwner, and does not report a session's remaining time.
func (m *Mutex) Inspect(ctx context.Context, key string) (lock.State, error) {
	return m.engine.Inspect(ctx, exclusive, key)
}

// Free implements lock.Inspector. It deletes the holder's node.
func (m *Mutex) Free(ctx context.Context, key string, h lock.Holder) error {
	return m.engine.Free(ctx, exclusive, key, h)
}

// Forget deletes the node of a key at once, also a persistent one. It is safe at any
// time: a node with a queue or with data stays, which is an error. The next Acquire
// makes the node again, and tokens keep growing.
func (m *Mutex) Forget(ctx context.Context, key string) error {
	return m.engine.Forget(ctx, exclusive, key)
}

// Close ends the leases and waits of this Mutex with lock.ErrClosed and deletes their
// nodes. If the server cannot be reached, the nodes stay until the session ends.
// Closing again does nothing.
func (m *Mutex) Close() error { return m.engine.Close() }
