package consullock

import (
	"time"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/consullock/internal/engine"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Values of Config.Behavior: what happens to a held key when its session is invalidated.
const (
	// BehaviorRelease leaves the key without a holder.
	BehaviorRelease = api.SessionBehaviorRelease
	// BehaviorDelete deletes the key, whatever it holds, so that a crash leaves nothing behind. A grant
	// usually costs a second request, which checks the lock-delay. It needs lock.RiskLockDelay in
	// Config.Accept: unless all clients of a key use it, the others can skip its lock-delay.
	BehaviorDelete = api.SessionBehaviorDelete
)

// NoLockDelay asks for sessions without a lock-delay. It needs lock.RiskLockDelay in Config.Accept.
const NoLockDelay = engine.NoLockDelay

// Config sets up a lock. The zero value is ready for use.
type Config struct {
	// Clock is the source of time. Nil means the real one.
	Clock clock.Clock

	// TTL is the time to live of the session, from MinTTL to 24 h. A holder
	// that cannot renew it counts its leases as lost after one TTL, or after LockDelay
	// if that is shorter. The server ends the session about two TTLs after the last
	// renewal. Zero means 15 s. lock.WithTTL and lock.WithFixedLease give one grant a
	// session of its own.
	TTL time.Duration

	// MinTTL is the shortest TTL that the server accepts, its session_ttl_min.
	// Zero means 10 s.
	MinTTL time.Duration

	// LockDelay is how long the server refuses a key after its session was invalidated,
	// which gives the holder time to notice. From 1 ms to 60 s, or NoLockDelay. Zero means
	// the session's TTL, but at least 15 s and at most 60 s. Below 1 s it does not protect
	// a holder whose agent leaves, and needs lock.RiskLockDelay in Accept.
	LockDelay time.Duration

	// Behavior says what happens to the keys when the session ends. Empty means
	// BehaviorRelease.
	Behavior string

	// DelayPoll is the time between attempts on a key in its lock-delay, whose end Consul
	// does not announce. Zero means 1 s.
	DelayPoll time.Duration

	// Wait limits one blocking query, and so the delay after a lost notification. At most
	// 10 min. Zero means 1 min.
	Wait time.Duration

	// RequestTimeout bounds every request; for a blocking query it comes on
	// top of Wait. Zero means 3 s. A third of the TTL applies where that is
	// shorter.
	RequestTimeout time.Duration

	// Name is the name of the sessions, as Consul lists them. Empty means
	// "consullock".
	Name string

	// NewOwner returns the id of a grant. It must never return the same
	// string twice, in any process. Nil means 26 characters with 128 random
	// bits from crypto/rand.
	NewOwner func() string

	// Fencing says that the caller relies on the tokens, which every lease has anyway. An agent that
	// runs with -dev is then lock.ErrUnsafeServer, because its restart starts them again.
	Fencing bool

	// Accept lists the unsafe settings that the lock puts up with: lock.RiskLockDelay for a lease
	// that outlasts its lock-delay and for BehaviorDelete, and lock.RiskDataLoss for Fencing
	// with -dev. Zero refuses all.
	Accept lock.Risk
}
