// Package engine acquires, waits for and releases locks on Redis. A [Kind] describes
// each kind of lock, and package lifecycle manages its leases.
package engine

import (
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"github.com/redis/go-redis/v9"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Locker implements lock.Locker for one kind of lock.
type Locker struct {
	kind    Kind
	cfg     Config
	clk     clock.Clock
	servers []Conn // one, or the several of a Redlock
	keeper  *lifecycle.Keeper
	pubsub  pubsub

	lastWait *atomic.Pointer[time.Time] // when the latest wait ended
	// A cluster refuses the queue of every untaggable key. That must not suspend the
	// queues of other keys, so the two groups are tracked apart.
	queues, untaggableQueues *queueBreaker
}

// New returns a Locker that checks the settings of each server before it asks it for a lock.
// The error is lock.ErrInvalid.
func New(kind Kind, cfg Config, servers ...Conn) (*Locker, error) {
	l, err := NewUnchecked(kind, cfg, servers...)
	if err != nil {
		return nil, err
	}
	if clock.Simulated(l.clk) {
		return l, nil
	}
	a := &admissions{locker: l, latest: map[serverID]admission{}, warned: map[serverID]bool{}, runIDs: map[string]int{}}
	a.listed = make([]atomic.Bool, len(servers))
	for i := range l.servers {
		l.servers[i].admissions, l.servers[i].index = a, i
	}
	l.keeper.SetCheck(a.checkFirst)
	return l, nil
}

// NewUnchecked is [New] without the check of the servers' settings, for the locks that are wrong on purpose.
func NewUnchecked(kind Kind, cfg Config, servers ...Conn) (*Locker, error) {
	if slices.ContainsFunc(servers, func(c Conn) bool { return c.rdb == nil }) {
		return nil, fmt.Errorf("redislock: %w: no Redis client", lock.ErrInvalid)
	}
	cfg, err := cfg.withDefaults()
	if err != nil {
		return nil, fmt.Errorf("redislock: %w", err)
	}
	l := &Locker{
		kind: kind, cfg: cfg, clk: cfg.Clock, servers: slices.Clone(servers),
		keeper:   lifecycle.NewKeeper("redislock", cfg.Clock),
		lastWait: new(atomic.Pointer[time.Time]),
		queues:   &queueBreaker{clk: cfg.Clock}, untaggableQueues: &queueBreaker{clk: cfg.Clock},
	}
	if kind.Waiting != Polling {
		l.pubsub = newPubSub(servers[0].rdb, cfg.Clock)
	}
	for _, conn := range servers {
		l.noteConnected(conn.rdb)
	}
	return l, nil
}

// noteConnected records whether rdb has a connection. If so its address is right, and
// even the first Acquire treats a failure to connect as an outage.
func (l *Locker) noteConnected(rdb Client) {
	if r, ok := rdb.(*redis.Client); ok && r != nil && r.PoolStats().TotalConns > 0 {
		l.keeper.Reached()
	}
}

// NoteAnswer records that l's server has answered a request that l did not send itself, unless err says
// otherwise. It is not a method, because an antipattern exports the methods of Locker.
func NoteAnswer(l *Locker, err error) {
	if err == nil {
		l.keeper.Reached()
	}
}

// Acquire implements lock.Locker.
func (l *Locker) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.acquire(ctx, key, opts, l.isOutage, (*acquisition).wait)
}

// TryAcquire implements lock.Locker.
func (l *Locker) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.acquire(ctx, key, opts, nil, (*acquisition).attempt)
}

// ReleaseAs implements lock.Releaser.
func (l *Locker) ReleaseAs(ctx context.Context, key, owner string) error {
	if err := checkKey(key); err != nil {
		return l.keeper.Describe("release", key, err)
	}
	if owner == "" {
		return l.keeper.Describe("release", key, fmt.Errorf("%w: the owner is empty", lock.ErrInvalid))
	}
	return l.keeper.ReleaseAs(ctx, key, l.newRequests(l.spec(key, owner, l.cfg.TTL)))
}

// Close ends all waits and releases all leases.
func (l *Locker) Close() error {
	defer l.pubsub.dropIdle()
	return l.keeper.Close()
}

// Servers returns a Conn for each independent server.
func (l *Locker) Servers() []Conn { return l.servers }

// OnMajority calls f for all servers concurrently, and fails unless a majority succeeds.
func (l *Locker) OnMajority(f func(i int, conn Conn) error) error {
	n := len(l.servers)
	errs := make([]error, n)
	lifecycle.Together(l.clk, n, func(i int) { errs[i] = f(i, l.servers[i]) })
	errs = slices.DeleteFunc(errs, func(err error) bool { return err == nil })
	switch up := n - len(errs); {
	case up > n/2:
		return nil
	case n == 1:
		return errs[0]
	default:
		return fmt.Errorf("%d of %d servers answer without an error, which is no majority: %w", up, n, errs[0])
	}
}
