package sqlengine

import (
	"cmp"
	"fmt"
	mathrand "math/rand/v2"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/sqllock/dialect"
)

const (
	defaultTTL            = 30 * time.Second
	defaultRequestTimeout = 3 * time.Second
	defaultPollMin        = 10 * time.Millisecond
	defaultPollMax        = 500 * time.Millisecond
)

// Config contains the settings of an [Engine]; see sqllock.Config.
type Config struct {
	Name      string // of the package, for errors
	Dialect   dialect.Dialect
	Reentrant bool // whether a caller may name the owner
	// Server is checked before the first attempt, if it has a DB. New fills in its Dialect.
	Server Server
	// Interruptible means that a release is one statement on an [Interruptible] pool.
	Interruptible bool

	Clock          clock.Clock
	TTL            time.Duration
	RenewEvery     time.Duration
	NoRenew        bool
	RequestTimeout time.Duration
	PollMin        time.Duration
	PollMax        time.Duration
	Rand           func() float64
	NewOwner       func() string
}

func (c Config) withDefaults() (Config, error) {
	c.Clock, c.Server.Dialect = clock.Or(c.Clock), c.Dialect
	c.TTL = cmp.Or(c.TTL, defaultTTL)
	c.RequestTimeout = cmp.Or(c.RequestTimeout, defaultRequestTimeout)
	c.PollMin = cmp.Or(c.PollMin, defaultPollMin)
	c.PollMax = max(cmp.Or(c.PollMax, defaultPollMax), c.PollMin)
	if c.Rand == nil {
		c.Rand = mathrand.Float64
	}
	c.NewOwner = lock.Owners(c.NewOwner).New
	if c.RequestTimeout < 0 || c.RenewEvery < 0 || c.PollMin < 0 {
		return c, fmt.Errorf("%w: RequestTimeout %v, RenewEvery %v and PollMin %v must not be negative",
			lock.ErrInvalid, c.RequestTimeout, c.RenewEvery, c.PollMin)
	}
	if c.Dialect.Kind() == "" {
		return c, fmt.Errorf("%w: no dialect given", lock.ErrInvalid)
	}
	return c, lifecycle.CheckTTL(c.TTL, c.RenewEvery)
}
