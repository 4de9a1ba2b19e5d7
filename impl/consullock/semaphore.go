package consullock

import (
	"context"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/consullock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// maxLimit keeps the answer to one query small.
const maxLimit = 10_000

// Semaphore grants every key to a limited number of owners at a time. It
// implements lock.Locker, and its leases implement lock.Renewer.
//
// Each permit is a key, "key/0" to "key/limit-1", taken and freed like that of a Mutex,
// so a dead holder's permit returns when its session expires. Tokens grow across all
// permits, but a larger token does not mean that another holder has lost its permit.
type Semaphore struct {
	engine *engine.Engine
	limit  int
}

// NewSemaphore returns a semaphore with limit permits for every key, from 1 to
// 10,000. All its users must agree on the limit: one that finds a permit taken
// under another limit gets lock.ErrInvalid. It sends nothing.
func NewSemaphore(client *api.Client, limit int, cfg Config) (*Semaphore, error) {
	if limit < 1 || limit > maxLimit {
		return nil, engine.Invalid("limit %d is not between 1 and %d", limit, maxLimit)
	}
	e, err := newEngine(client, cfg)
	if err != nil {
		return nil, err
	}
	return &Semaphore{engine: e, limit: limit}, nil
}

// Acquire implements lock.Locker. It works like [Mutex.Acquire], except that it always
// reads before it tries: two requests without contention.
func (s *Semaphore) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return s.engine.Acquire(ctx, key, s.slots(key), true, opts)
}

// TryAcquire implements lock.Locker.
func (s *Semaphore) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return s.engine.Acquire(ctx, key, s.slots(key), false, opts)
}

// Ping works like [Mutex.Ping].
func (s *Semaphore) Ping(ctx context.Context) error { return s.engine.Ping(ctx) }

// Inspect implements lock.Inspector, with one holder for each permit that is taken.
func (s *Semaphore) Inspect(ctx context.Context, key string) (lock.State, error) {
	return s.engine.Inspect(ctx, key, s.slots(key))
}

// Free implements lock.Inspector. It frees one permit.
func (s *Semaphore) Free(ctx context.Context, key string, h lock.Holder) error {
	return s.engine.Free(ctx, key, s.slots(key), h)
}

func (s *Semaphore) slots(key string) engine.Slots {
	return engine.Slots{Prefix: key + "/", Limit: s.limit}
}

// Close works like [Mutex.Close].
func (s *Semaphore) Close() error { return s.engine.Close() }
