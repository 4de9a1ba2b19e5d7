// Package antipattern is wrong on purpose: its variant of the lock in package caslock is for
// lessons and tests. Do not import or copy it.
package antipattern

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/impl/caslock"
	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// TrustTimestamp is WRONG: the holder writes an expiry time into the record, and waiters compare
// it with their own clocks. A waiter whose clock is ahead takes the lock from a live holder.
// Instead: l itself, whose waiters measure how long the record stays unchanged.
func TrustTimestamp(l caslock.Locker) lock.Locker {
	l.Store = stamped{l.Store, cmp.Or(l.TTL, caslock.DefaultTTL), clock.Or(l.Clock)}
	return l
}

// stamped replaces the TTL in the records of a store with an expiry time.
type stamped struct {
	store caslock.Store
	ttl   time.Duration
	clock clock.Clock
}

func (s stamped) Get(ctx context.Context, key string) (string, int64, error) {
	record, version, err := s.store.Get(ctx, key)
	holder, stamp, _ := strings.Cut(record, " until ")
	expiry, _ := strconv.ParseInt(stamp, 10, 64)  // a free record has none
	if clock.Wall(s.clock).UnixMilli() > expiry { // WRONG: our clock against the holder's
		return "", version, err
	}
	return holder + " ttl=" + s.ttl.String(), version, err
}

func (s stamped) Swap(ctx context.Context, key string, version int64, holder string) (int64, error) {
	if holder != "" {
		owner := strings.TrimSuffix(holder, " ttl="+s.ttl.String())
		holder = fmt.Sprintf("%s until %d", owner, clock.Wall(s.clock).Add(s.ttl).UnixMilli())
	}
	return s.store.Swap(ctx, key, version, holder)
}
