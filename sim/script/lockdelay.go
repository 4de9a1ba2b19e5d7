package script

import (
	"time"

	"github.com/lockstep-sim/lockstep/sim/trace"
)

// The range of the lock-delay that consullock chooses.
const (
	minLockDelay = 15 * time.Second
	maxLockDelay = 60 * time.Second
)

// LockChoosesDelay reports whether a variant with this kind of lock leaves Consul's lock-delay to the
// production lock.
func (s *Scenario) LockChoosesDelay(v *Variant, kind string) bool {
	return kind == "consul" && !s.names(v, "lock-delay")
}

// lockDelayFor returns the lock-delay that consullock chooses for a TTL, as a value for $lock-delay.
func lockDelayFor(ttl string) string {
	d, _ := ParseDuration(ttl) // an invalid one is reported where it is set
	return trace.Instant(int64(min(max(d, minLockDelay), maxLockDelay)))
}
