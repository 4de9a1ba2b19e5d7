package etcdlock

import (
	"cmp"
	"crypto/rand"
	"encoding/binary"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

const (
	// MinTTL is the shortest session: etcd counts leases in whole seconds. A
	// server raises it further, to one and a half election timeouts, 2 s by
	// default; the local deadline counts from what the server grants.
	MinTTL = time.Second

	// MaxKey is the length limit of a lock's name in bytes. etcd has none of
	// its own, but every waiter reads names of this length.
	MaxKey = 1024

	defaultTTL = 10 * time.Second

	// retryPause is the time before the retry of an unanswered request.
	retryPause = 100 * time.Millisecond
)

// Config sets up a [Locker]. The zero value is ready for use.
type Config struct {
	// TTL is the lease time of the session in whole seconds, from [MinTTL] up. Zero means
	// 10 s. The session is renewed every third of it. A crashed holder blocks the lock for
	// that long, plus about half a second until etcd notices the expiry. lock.WithTTL and
	// lock.WithFixedLease give one grant its own session.
	TTL time.Duration

	// RequestTimeout limits each attempt of a request. An unanswered request is retried for
	// the same time again. Zero means a quarter of TTL, and 3 s at most.
	RequestTimeout time.Duration

	// Clock is the source of time. Nil means the real one.
	Clock clock.Clock

	// NewOwner returns the id of a grant. It must never return the same
	// string twice, in any process. Nil means 26 characters with 128 random
	// bits from crypto/rand.
	NewOwner func() string

	// NewLeaseID returns the id of a session, which must be non-zero and unique in the
	// cluster. Nil means 62 random bits from crypto/rand.
	NewLeaseID func() LeaseID

	// Accept lists the unsafe servers that the lock puts up with: lock.RiskDataLoss for etcd 3.5.0
	// to 3.5.2, and lock.RiskSeveralServers for endpoints of different clusters. Zero refuses both.
	Accept lock.Risk
}

// WithDefaults fills in the zero fields and checks the rest. The error is
// [lock.ErrInvalid].
func (c Config) WithDefaults() (Config, error) {
	c.TTL = cmp.Or(c.TTL, defaultTTL)
	if err := checkTTL(c.TTL); err != nil {
		return c, err
	}
	c.RequestTimeout = cmp.Or(c.RequestTimeout, min(c.TTL/4, 3*time.Second))
	if c.RequestTimeout < 0 || c.RequestTimeout >= c.TTL {
		return c, fmt.Errorf("%w: request timeout %v is not between 0 and the TTL of %v", lock.ErrInvalid, c.RequestTimeout, c.TTL)
	}
	c.Clock = clock.Or(c.Clock)
	c.NewOwner = lock.Owners(c.NewOwner).New
	if c.NewLeaseID == nil {
		c.NewLeaseID = randomLeaseID
	}
	return c, nil
}

func checkTTL(ttl time.Duration) error {
	if ttl < MinTTL || ttl%time.Second != 0 {
		return fmt.Errorf("%w: TTL %v: etcd leases last whole seconds, at least %v", lock.ErrInvalid, ttl, MinTTL)
	}
	return nil
}

// checkRequest returns lock.ErrInvalid for a key or an option that this lock cannot serve.
func checkRequest(key string, req lock.Request) error {
	switch err := lifecycle.CheckName("key", key, MaxKey); {
	case err != nil:
		return err
	case req.Owner != "":
		return fmt.Errorf("%w: etcdlock is not reentrant, an owner cannot be chosen", lock.ErrInvalid)
	case !req.Fixed && req.TTL != 0:
		return checkTTL(req.TTL)
	}
	return nil
}

// randomLeaseID returns an id that is positive like etcd's own, and odd, because 0 means no lease.
func randomLeaseID() LeaseID {
	var b [8]byte
	_, _ = rand.Read(b[:]) // never fails
	return LeaseID(binary.BigEndian.Uint64(b[:])>>1 | 1)
}
