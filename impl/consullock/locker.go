package consullock

import (
	"context"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/consullock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// locker has the methods of both kinds of lock.
type locker struct {
	engine *engine.Engine
	limit  int // the permits of a Semaphore; 0 for a Mutex
}

// newLock returns a lock of one of the exported types.
func newLock[T ~struct{ locker }](client *api.Client, limit int, cfg Config) (*T, error) {
	if client == nil {
		return nil, engine.Invalid("the client is nil")
	}
	e, err := engine.New(engine.API{Client: client}, engine.Config(cfg))
	if err != nil {
		return nil, err
	}
	return &T{locker{e, limit}}, nil
}

func (l locker) target(key string) engine.Target {
	if l.limit == 0 {
		return engine.OneKey(key)
	}
	return engine.Slots{Prefix: key + "/", Limit: l.limit}
}

// Acquire implements lock.Locker. Without contention a Mutex sends one request and a
// Semaphore, which reads before it tries, two; the first time there is another for the session.
// When it has to wait, it watches the key with blocking queries and retries when the key is free.
//
// A key must be a clean path of 1 to 512 bytes of printable UTF-8. Any other key, a
// key that holds other data and a TTL out of bounds are lock.ErrInvalid. A fixed lease above
// its lock-delay is lock.ErrUnsafeServer; see Config.Accept.
//
// Once the server has answered this locker, Acquire waits through outages until ctx
// ends. If it gives up while an unanswered request may have taken the lock, the error
// is also lock.ErrUnknownOutcome; the key is then freed by the next renewal of the
// session, or with its end.
func (l locker) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.engine.Acquire(ctx, key, l.target(key), true, opts)
}

// TryAcquire implements lock.Locker. A Mutex sends one request and, when that does
// not succeed, reads the key and perhaps tries once more. A lock-delay counts as
// lock.ErrHeld. An outage is an error at once.
func (l locker) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.engine.Acquire(ctx, key, l.target(key), false, opts)
}

// Ping checks, until ctx ends, that the server answers, has a leader and knows the
// token. The first time it also checks the agent's settings, if the token may read them;
// see Config.Fencing. After it has succeeded, Acquire waits through outages.
func (l locker) Ping(ctx context.Context) error { return l.engine.Ping(ctx) }

// Inspect implements lock.Inspector. Consul reports neither the waiters nor the time
// that a session has left, and a key in its lock-delay looks free.
func (l locker) Inspect(ctx context.Context, key string) (lock.State, error) {
	return l.engine.Inspect(ctx, key, l.target(key))
}

// Free implements lock.Inspector. It deletes the key, so no lock-delay applies.
func (l locker) Free(ctx context.Context, key string, h lock.Holder) error {
	return l.engine.Free(ctx, key, l.target(key), h)
}

// Close ends every attempt under way with lock.ErrClosed, releases every lease and destroys
// the session. If the server does not answer, the keys stay until the session expires.
// A second call waits for the first.
func (l locker) Close() error { return l.engine.Close() }
