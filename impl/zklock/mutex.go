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
// With lock.WithOwner it is reentrant within the Mutex: who holds the lock under
// an owner gets it again under the same owner, at once and without a request, as
// another lease on the same node with the same token. The node goes with the
// last of them. Re-entry is a matter of this client, ZooKeeper knows nothing of
// it: without an owner, or in another process, a second acquire stands in the
// queue behind the first.
type Mutex struct{ engine *engine.Engine }

var exclusive = engine.Ask{Kind: engine.Exclusive, Turn: engine.Mutex{}, Reentrant: true}

// New makes a mutex on a client, which stays the caller's to close, after the
// Mutex. It sends nothing. A setting that cannot work is lock.ErrInvalid.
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
	return m.engine.Acquire(ctx, exclusive, key, opts)
}

// TryAcquire implements lock.Locker. It queues for a moment, and returns
// lock.ErrHeld if somebody is ahead. It repeats an unanswered request for one
// RequestTimeout, and gives up as soon as no server can be reached.
func (m *Mutex) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return m.engine.TryAcquire(ctx, exclusive, key, opts)
}

// Inspect implements lock.Inspector. Holders and waiters go by the names of their
// nodes. Holder.Owner is the id from Config.NewOwner: ZooKeeper does not know the
// owner of lock.WithOwner, and does not report a session's remaining time.
func (m *Mutex) Inspect(ctx context.Context, key string) (lock.State, error) {
	return m.engine.Inspect(ctx, engine.Mutex{}, key)
}

// Free implements lock.Inspector. It deletes the holder's node.
func (m *Mutex) Free(ctx context.Context, key string, h lock.Holder) error {
	return m.engine.Free(ctx, engine.Mutex{}, key, h)
}

// Forget deletes the node of a key at once, also a persistent one. It is safe at any
// time: a node with a queue or with data stays, which is an error. The next Acquire
// makes the node again, and tokens keep growing.
func (m *Mutex) Forget(ctx context.Context, key string) error { return m.engine.Forget(ctx, key) }

// Close ends the leases and waits of this Mutex with lock.ErrClosed and deletes
// their nodes, as far as the server can be reached; what is left goes with the
// session. Closing again does nothing.
func (m *Mutex) Close() error {
	m.engine.Close()
	return nil
}
