package consullock

import (
	"context"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/consullock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Mutex grants every key to one owner at a time. It implements lock.Locker, and
// its leases implement lock.Renewer.
//
// It is not reentrant: a holder that asks again waits for itself, and
// lock.WithOwner is lock.ErrInvalid. It and the Lock of Consul's own client,
// which the command "consul lock" uses too, exclude each other on the same key.
// The key of "consul lock NAME" is NAME/.lock.
type Mutex struct{ engine *engine.Engine }

// New returns a mutex, without sending a request. An invalid setting is lock.ErrInvalid.
//
// The client's own timeout, if any, must exceed Config.Wait, the length of a waiter's requests.
func New(client *api.Client, cfg Config) (*Mutex, error) {
	e, err := newEngine(client, cfg)
	if err != nil {
		return nil, err
	}
	return &Mutex{e}, nil
}

func newEngine(client *api.Client, cfg Config) (*engine.Engine, error) {
	if client == nil {
		return nil, engine.Invalid("the client is nil")
	}
	return engine.New(engine.API{Client: client}, engine.Config(cfg))
}

// Acquire implements lock.Locker. Without contention it sends one request, the
// first time another one for the session. When it has to wait, it watches the
// key with blocking queries and retries when the key is free.
//
// A key must be a clean path of 1 to 512 bytes of printable UTF-8. Any other key, a
// key that holds other data and a TTL out of bounds are lock.ErrInvalid.
//
// Once the server has answered this Mutex, Acquire waits through outages until ctx
// ends. If it gives up while an unanswered request may have taken the lock, the error
// is also lock.ErrUnknownOutcome; the key is then freed by the next renewal of the
// session, or with its end.
func (m *Mutex) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return m.engine.Acquire(ctx, key, engine.OneKey(key), true, opts)
}

// TryAcquire implements lock.Locker. It sends one request and, when that does
// not succeed, reads the key and perhaps tries once more. A lock-delay counts as
// lock.ErrHeld. An outage is an error at once.
func (m *Mutex) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return m.engine.Acquire(ctx, key, engine.OneKey(key), false, opts)
}

// Ping checks, until ctx ends, that the server answers, has a leader and knows the
// token. It needs no rights. After it has succeeded, Acquire waits through outages.
func (m *Mutex) Ping(ctx context.Context) error { return m.engine.Ping(ctx) }

// Inspect implements lock.Inspector. Consul reports neither the waiters nor the time
// that a session has left, and a key in its lock-delay looks free.
func (m *Mutex) Inspect(ctx context.Context, key string) (lock.State, error) {
	return m.engine.Inspect(ctx, key, engine.OneKey(key))
}

// Free implements lock.Inspector. It deletes the key, so no lock-delay applies.
func (m *Mutex) Free(ctx context.Context, key string, h lock.Holder) error {
	return m.engine.Free(ctx, key, engine.OneKey(key), h)
}

// Close ends every attempt under way with lock.ErrClosed, releases every lease and destroys
// the session. If the server does not answer, the keys stay until the session expires.
// Closing again does nothing.
func (m *Mutex) Close() error { return m.engine.Close() }
