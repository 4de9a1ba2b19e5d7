package engine

import (
	"cmp"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
)

const (
	usualLockDelay = 15 * time.Second
	maxLockDelay   = 60 * time.Second // the server cuts a longer one to this
	minProtection  = time.Second      // the shortest lock-delay that leaves time to renew
	embeddedName   = "embedded"       // Config.Name for a server inside the process
)

// lockDelay returns the lock-delay for a session with the given TTL, or 0 for none.
func (c Config) lockDelay(ttl time.Duration) time.Duration {
	return max(0, cmp.Or(c.LockDelay, min(max(ttl, usualLockDelay), maxLockDelay)))
}

// term returns how long a holder trusts a session after creating or renewing it: at most the
// lock-delay, if it can renew within that. Consul ends the sessions of an agent that leaves,
// whatever their TTL (deleteNodeTxn in agent/consul/state/catalog.go).
func (c Config) term(ttl time.Duration, fixed bool) time.Duration {
	if delay := c.lockDelay(ttl); !fixed && delay >= minProtection {
		return min(ttl, delay)
	}
	return ttl
}

// warnIfUnprotected reports a lease that can outlast its lock-delay, once for each engine.
func (c *call) warnIfUnprotected(s *session) {
	delay := c.cfg.lockDelay(s.ttl)
	hasAgent := c.cfg.Name != embeddedName && !clock.Simulated(c.clk)
	if s.term > delay && hasAgent && c.req.Observer != nil && !c.warned.Swap(true) {
		c.base.Warn(fmt.Errorf("a lease of %v outlasts the lock-delay of %v: "+
			"if its Consul agent leaves, two clients can hold the lock for %v", s.term, delay, s.term-delay))
	}
}
