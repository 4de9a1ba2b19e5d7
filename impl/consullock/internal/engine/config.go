package engine

import (
	"cmp"
	"fmt"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// NoLockDelay is consullock.NoLockDelay.
const NoLockDelay time.Duration = -1

const (
	maxTTL  = 24 * time.Hour
	maxWait = 10 * time.Minute

	// maxKey keeps a key well within what the URL of a request can hold.
	maxKey = 512
)

// Config is consullock.Config, which documents the fields.
type Config struct {
	Clock          clock.Clock
	TTL            time.Duration
	MinTTL         time.Duration
	LockDelay      time.Duration
	Behavior       string
	DelayPoll      time.Duration
	Wait           time.Duration
	RequestTimeout time.Duration
	Name           string
	NewOwner       func() string
	Fencing        bool
	Accept         lock.Risk
}

// withDefaults fills in the zero fields and checks the rest.
func (c Config) withDefaults() (Config, error) {
	c.Clock = clock.Or(c.Clock)
	c.TTL = cmp.Or(c.TTL, 15*time.Second)
	c.MinTTL = cmp.Or(c.MinTTL, 10*time.Second)
	c.Behavior = cmp.Or(c.Behavior, api.SessionBehaviorRelease)
	c.DelayPoll = cmp.Or(c.DelayPoll, time.Second)
	c.Wait = cmp.Or(c.Wait, time.Minute)
	c.RequestTimeout = cmp.Or(c.RequestTimeout, 3*time.Second)
	c.Name = cmp.Or(c.Name, "consullock")
	c.NewOwner = lock.Owners(c.NewOwner).New
	return c, c.check()
}

func (c Config) check() error {
	switch {
	case c.LockDelay != 0 && c.LockDelay != NoLockDelay && (c.LockDelay < time.Millisecond || c.LockDelay > maxLockDelay):
		return Invalid("LockDelay %v is neither NoLockDelay nor between %v and %v", c.LockDelay, time.Millisecond, maxLockDelay)
	case c.Behavior != api.SessionBehaviorRelease && c.Behavior != api.SessionBehaviorDelete:
		return Invalid("Behavior %q is neither %q nor %q", c.Behavior, api.SessionBehaviorRelease, api.SessionBehaviorDelete)
	case c.DelayPoll < 0 || c.RequestTimeout < 0:
		return Invalid("DelayPoll %v and RequestTimeout %v must not be negative", c.DelayPoll, c.RequestTimeout)
	case c.Wait < 0 || c.Wait > maxWait:
		return Invalid("Wait %v is not between 0 and %v", c.Wait, maxWait)
	}
	return c.checkLease(c.TTL, false)
}

// checkLease refuses a lease that the server would reject, or that its lock-delay does not protect.
func (c Config) checkLease(ttl time.Duration, fixed bool) error {
	if ttl < c.MinTTL || ttl > maxTTL {
		return Invalid("TTL %v is not between %v and %v", ttl, c.MinTTL, maxTTL)
	}
	return c.checkProtection(ttl, fixed)
}

// checkKey refuses the keys that Consul rejects or that change on the way to it.
func checkKey(key string) error {
	switch err := lifecycle.CheckName("key", key, maxKey); {
	case err != nil:
		return fmt.Errorf("consullock: %w", err)
	case strings.TrimSpace(key) != key:
		return Invalid("key %q starts or ends with a space", key)
	case !utf8.ValidString(key): // JSON would turn different keys into one
		return Invalid("key %q is not UTF-8", key)
	case strings.ContainsFunc(key, func(r rune) bool { return !unicode.IsPrint(r) }): // the agent refuses such a path
		return Invalid("key %q has unprintable characters", key)
	}
	for segment := range strings.SplitSeq(key, "/") {
		if segment == "" || segment == "." || segment == ".." {
			return Invalid("key %q has the path element %q", key, segment)
		}
	}
	return nil
}

// Invalid returns a lock.ErrInvalid with a message.
func Invalid(format string, args ...any) error {
	return fmt.Errorf("consullock: %w: %w", lock.ErrInvalid, fmt.Errorf(format, args...))
}
