package redislock

import (
	"context"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/lua"
)

// Semaphore grants every key to a number of owners at a time: each lease is a
// permit. It implements lock.Locker, and its leases implement lock.Renewer.
//
// The permits are members of a sorted set, scored by their expiry, so a dead holder's
// permit is freed automatically, and only once. There are no tokens, because a resource
// could not tell a stale holder from a concurrent one.
type Semaphore struct{ locker }

// NewSemaphore returns a semaphore with the given number of permits, at least one. All
// users of a key must agree on that number.
// It sends nothing. Config.Fencing and invalid settings are lock.ErrInvalid.
func NewSemaphore(rdb Client, permits int, cfg Config) (*Semaphore, error) {
	if permits < 1 {
		return nil, fmt.Errorf("redislock: %w: %d permits, there must be at least one", lock.ErrInvalid, permits)
	}
	if err := refuseFencing(cfg, "a semaphore has several holders at a time"); err != nil {
		return nil, err
	}
	conn := engine.NewConn(rdb, cfg.Clock)
	p := semaphore{conn: conn, permits: permits, simulated: clock.Simulated(clock.Or(cfg.Clock))}
	kind := engine.Kind{Protocol: p, Waiting: engine.InQueue, Capacity: engine.Capacity{Permits: permits}}
	kind.Needs = holdsInSet
	return newLock[Semaphore](kind, cfg, conn)
}

// semaphore implements engine.Protocol.
type semaphore struct {
	conn      engine.Conn
	permits   int
	simulated bool
}

// marginMillis is how long the set of permits outlasts the last of them. That tells it from other data which
// is scored by expiry, whatever the owners look like, and changes nothing that an older process reads.
const marginMillis = 250

// withMargin appends the margin to a script's arguments. A simulator's timelines are clearer without it.
func (p semaphore) withMargin(args ...any) []any {
	if p.simulated {
		return args
	}
	return append(args, marginMillis)
}

// Grant takes a permit if one is left.
func (p semaphore) Grant(ctx context.Context, s engine.Spec) (engine.Outcome, error) {
	return p.conn.RunGrant(ctx, s, lua.SemaphoreAcquire, false, []string{s.Key}, p.withMargin(s.Owner, s.Millis(), p.permits)...)
}

// Renew extends the permit.
func (p semaphore) Renew(ctx context.Context, s engine.Spec) (bool, error) {
	return p.conn.Run(ctx, s, lua.HoldRenew, []string{s.Key}, p.withMargin(s.Owner, s.Millis())...).Bool()
}

// Release returns the permit.
func (p semaphore) Release(ctx context.Context, s engine.Spec) (bool, error) {
	return p.conn.RunRelease(ctx, s, lua.SemaphoreRelease, s.Key, p.withMargin(s.Owner, s.Channel)...)
}
