package engine

import (
	"context"
	"fmt"
	"sync"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

// ration is the number of concurrent requests of each class. Each needs a connection,
// and an agent accepts 200 from one address (limits.http_max_conns_per_client).
const ration = 32

// rationed is a Backend that limits its concurrent requests. The classes are separate
// so that waiters cannot crowd out a holder's renewal or release.
type rationed struct {
	Backend
	clk                        clock.Clock
	attempts, holders, watches gate

	mu   sync.Mutex
	next *poll // still takes keys
}

func newRationed(b Backend, clk clock.Clock) *rationed {
	return &rationed{
		Backend: b, clk: clk,
		attempts: gate{clk: clk, room: ration},
		holders:  gate{clk: clk, room: ration},
		watches:  gate{clk: clk, room: ration},
	}
}

// through sends a request as soon as g has room.
func through(ctx context.Context, g *gate, send func() error) error {
	if err := g.enter(ctx); err != nil {
		return fmt.Errorf("%w: too many requests under way: %w", ErrNotSent, err)
	}
	defer g.exit()
	return send()
}

func (r *rationed) CreateSession(ctx context.Context, spec SessionSpec) (id string, err error) {
	err = through(ctx, &r.attempts, func() error {
		id, err = r.Backend.CreateSession(ctx, spec)
		return err
	})
	return id, err
}

func (r *rationed) Lock(ctx context.Context, p Place, c Claim) (index uint64, v Verdict, err error) {
	err = through(ctx, &r.attempts, func() error {
		index, v, err = r.Backend.Lock(ctx, p, c)
		return err
	})
	return index, v, err
}

func (r *rationed) RenewSession(ctx context.Context, id string) (found bool, err error) {
	err = through(ctx, &r.holders, func() error {
		found, err = r.Backend.RenewSession(ctx, id)
		return err
	})
	return found, err
}

func (r *rationed) Unlock(ctx context.Context, p Place, c Claim) (freed bool, err error) {
	err = through(ctx, &r.holders, func() error {
		freed, err = r.Backend.Unlock(ctx, p, c)
		return err
	})
	return freed, err
}

func (r *rationed) Get(ctx context.Context, key string) (e Entry, err error) {
	err = through(ctx, &r.holders, func() error {
		e, err = r.Backend.Get(ctx, key)
		return err
	})
	return e, err
}

func (r *rationed) Read(ctx context.Context, keys []string) (entries []Entry, err error) {
	err = through(ctx, &r.holders, func() error {
		entries, err = r.Backend.Read(ctx, keys)
		return err
	})
	return entries, err
}

func (r *rationed) DestroySession(ctx context.Context, id string) error {
	return through(ctx, &r.holders, func() error { return r.Backend.DestroySession(ctx, id) })
}
