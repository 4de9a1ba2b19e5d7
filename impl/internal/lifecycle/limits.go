package lifecycle

import (
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// minTTL keeps the request timeout, at most a third of the TTL, well above the
// round trip of a local network.
const minTTL = 10 * time.Millisecond

// CheckTTL returns lock.ErrInvalid if ttl is too short, or not longer than renewEvery.
func CheckTTL(ttl, renewEvery time.Duration) error {
	if ttl < minTTL {
		return fmt.Errorf("%w: TTL %v is below the minimum of %v", lock.ErrInvalid, ttl, minTTL)
	}
	if renewEvery >= ttl {
		return fmt.Errorf("%w: RenewEvery %v must be shorter than the TTL %v", lock.ErrInvalid, renewEvery, ttl)
	}
	return nil
}

// RequestTimeout lowers limit to a third of ttl, so that a lost request leaves time for a retry.
func RequestTimeout(limit, ttl time.Duration) time.Duration { return min(limit, ttl/3) }

// CheckName returns lock.ErrInvalid if name, a key or an owner, is empty or longer than limit bytes.
func CheckName(what, name string, limit int) error {
	switch {
	case name == "":
		return fmt.Errorf("%w: the %s is empty", lock.ErrInvalid, what)
	case len(name) > limit:
		return fmt.Errorf("%w: the %s has %d bytes, the limit is %d", lock.ErrInvalid, what, len(name), limit)
	}
	return nil
}
