package redislock

import (
	"cmp"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/redislock/internal/engine"
)

// Redlock grants every key to one owner at a time, by a majority of independent
// Redis servers: the algorithm of
// https://redis.io/docs/latest/develop/clients/patterns/distributed-locks/. It
// implements lock.Locker, and its leases implement lock.Renewer.
//
// An attempt asks all servers at the same time, each for no longer than
// Config.RequestTimeout, so that a dead one does not eat up the lease. It
// succeeds if more than half of them grant it and something is left of the
// validity, which is
//
//	TTL − time since before the first request − drift
//	drift = 1 % of the TTL + 2 ms
//
// The 1 % allows for clocks of different speed, 1 ms for the precision of expiry, and 1 ms
// is the minimum drift for short TTLs, as in redlock-rb by the algorithm's author. A failed
// attempt is undone on all servers, including those that refused or did not reply, since
// only the reply may have been lost. Renewal and release also need a majority.
//
// A renewal that a majority has confirmed puts the key back on the servers that lack it, and keeps
// trying while waiters are in the way. So the lock survives restarts in turn, if a renewal falls between them.
//
// # No fencing tokens
//
// The servers do not know of each other, so none of them can number the grants:
// two majorities may count differently. Without tokens a holder that was paused
// can write after its lease has ended, and nobody can tell. The algorithm also
// relies on bounds that nothing enforces: a server whose clock jumps, or that
// restarts without its data before the TTL has passed, can help a second owner to
// a majority. See Martin Kleppmann, "How to do distributed locking" (8 February
// 2016), and Salvatore Sanfilippo, "Is Redlock safe?" (9 February 2016).
type Redlock struct{ locker }

const (
	// redlockPoll is the default of Config.Poll for a Redlock.
	redlockPoll = 100 * time.Millisecond
	// The default of Config.RequestTimeout is TTL / nodeTimeoutDivisor, within the range
	// that the algorithm's description suggests for a TTL of 10 s.
	nodeTimeoutDivisor = 20
	minNodeTimeout     = 5 * time.Millisecond
	maxNodeTimeout     = 50 * time.Millisecond
)

// NewRedlock returns a lock on the given servers, which must not be replicas of each other.
// Use an odd number, at least three. It sends nothing.
//
// Config.RequestTimeout limits the request to one server; zero means a twentieth of the
// TTL, between 5 ms and 50 ms. There are no notifications: Config.Poll is the mean time
// between a waiter's attempts, and zero means 100 ms. A jitter of ±50 % keeps contenders
// from splitting the vote repeatedly. Config.Fencing and invalid settings are lock.ErrInvalid.
func NewRedlock(servers []Client, cfg Config) (*Redlock, error) {
	if len(servers) == 0 {
		return nil, fmt.Errorf("redislock: %w: a Redlock needs servers", lock.ErrInvalid)
	}
	if err := refuseFencing(cfg, "independent servers cannot number the grants"); err != nil {
		return nil, err
	}
	cfg.Poll = cmp.Or(cfg.Poll, redlockPoll)
	p := &redlock{clk: clock.Or(cfg.Clock), poll: cfg.Poll, timeout: cfg.RequestTimeout, leftovers: make([]leftovers, len(servers))}
	var nodes []engine.Conn
	for i, rdb := range servers {
		if rdb == nil {
			return nil, fmt.Errorf("redislock: %w: server %d of the Redlock has no client", lock.ErrInvalid, i+1)
		}
		nodes = append(nodes, engine.NewConn(rdb, cfg.Clock))
	}
	cfg.Poll *= 2 // the engine's limit on a sleep must not cut off the jitter
	l, err := newLock[Redlock](engine.Kind{
		Protocol: p,
		Waiting:  engine.Polling,
		Needs:    engine.Needs{Timeout: p.nodeTimeout(cmp.Or(cfg.TTL, engine.DefaultTTL)), Release: ownerInString.Release},
		Drift:    func(ttl time.Duration) time.Duration { return ttl/100 + 2*time.Millisecond },
	}, cfg, nodes...)
	if err != nil {
		return nil, err
	}
	p.nodes = l.engine.Servers()
	return l, nil
}
