package engine

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Spec holds the parameters of one lease: its keys, channels, owner and TTL.
type Spec struct {
	Key      string
	TokenKey string
	// Channel is the channel on which a release is published.
	Channel string
	// Listen is the channel to which a waiter subscribes: Channel, except with [OwnChannel].
	Listen string
	// Owner is the name from lock.WithOwner, or else Hold.
	Owner string
	// Hold is the unique id of this grant. It distinguishes the grants of one owner.
	Hold string
	// TTL is a whole number of milliseconds, the unit of Redis.
	TTL time.Duration
	// Drift is the allowance for clock drift, which the holder subtracts from TTL.
	Drift time.Duration
	// Timeout limits each request.
	Timeout time.Duration
	// Fixed means that nothing renews the lease.
	Fixed bool
	// Queued asks Grant to register the waiter if it refuses; see Kind.GrantEnqueues.
	Queued bool

	queueKey string // empty if a release wakes all waiters
	breaker  *queueBreaker
	failFast bool // see FailFast
}

// Millis returns the TTL in the unit of PX and PEXPIRE.
func (s Spec) Millis() int64 { return s.TTL.Milliseconds() }

// FailFast returns a Spec whose requests do not wait after [SlotMoving], for a caller that
// can do with fewer keys.
func FailFast(s Spec) Spec {
	s.failFast = true
	return s
}

// WithNote calls send with the key in which raise_token.lua keeps the current holder's token.
// If the counter has no hash tag, a cluster refuses the usual name, and send is called again
// with a name in the lock's slot. The server decides, so all kinds of client agree.
func WithNote(s Spec, send func(noteKey string) error) error {
	err := send(s.TokenKey + ":raised")
	switch {
	case !hasCode(err, "CROSSSLOT") || hasTag(s.TokenKey):
		return err
	case untaggable(s.Key):
		return send(Subkey(s.TokenKey, "raised"))
	}
	return send(Subkey(s.Key, "token:raised"))
}

// NewSpec returns a Spec with a new id. The error is lock.ErrInvalid.
func (l *Locker) NewSpec(key string, r lock.Request) (Spec, error) {
	ttl := cmp.Or(r.TTL, l.cfg.TTL)
	if err := cmp.Or(checkKey(key), l.checkOwner(r.Owner), lifecycle.CheckTTL(ttl, l.cfg.RenewEvery)); err != nil {
		return Spec{}, err
	}
	s := l.spec(key, l.cfg.NewOwner(), ttl)
	s.Owner = cmp.Or(r.Owner, s.Owner)
	s.Fixed = r.Fixed || l.cfg.NoRenew
	if l.kind.Waiting == OwnChannel {
		s.Listen += ":" + s.Owner
	}
	if l.kind.Drift != nil {
		s.Drift = l.kind.Drift(s.TTL)
	}
	return s, nil
}

func (l *Locker) spec(key, id string, ttl time.Duration) Spec {
	channel := l.cfg.Channel(key)
	s := Spec{
		Key: key, Channel: channel, Listen: channel, Owner: id, Hold: id,
		TTL: ttl.Truncate(time.Millisecond), Timeout: lifecycle.RequestTimeout(l.cfg.RequestTimeout, ttl), breaker: l.queues,
	}
	if untaggable(key) {
		s.breaker = l.untaggableQueues
	}
	if l.cfg.Fencing {
		s.TokenKey = l.cfg.TokenKey(key)
	}
	if l.kind.Waiting == InQueue || l.kind.Waiting == WakesWriters {
		s.queueKey = Subkey(key, "waiters")
	}
	return s
}

// withNewID returns s with a new id. An owner from lock.WithOwner is kept.
func (l *Locker) withNewID(s Spec) Spec {
	id := l.cfg.NewOwner()
	if s.Owner == s.Hold {
		s.Owner = id
	}
	s.Hold = id
	if l.kind.Waiting == OwnChannel {
		s.Listen = s.Channel + ":" + s.Owner
	}
	return s
}

func (l *Locker) checkOwner(owner string) error {
	switch {
	case owner == "":
		return nil
	case !l.kind.Reentrant:
		return fmt.Errorf("%w: this lock is not reentrant, so it takes no owner", lock.ErrInvalid)
	}
	return lifecycle.CheckName("owner", owner, maxName)
}

// maxName is far above any sensible key or owner, and far below the limit of Redis.
const maxName = 1024

func checkKey(key string) error { return lifecycle.CheckName("key", key, maxName) }

// Subkey returns the name of an auxiliary key in the same cluster slot as key. It keeps
// the hash tag of key, or else uses all of key as the tag.
func Subkey(key, suffix string) string {
	if hasTag(key) {
		return key + ":" + suffix
	}
	return "{" + key + "}:" + suffix
}

func hasTag(key string) bool {
	_, rest, found := strings.Cut(key, "{")
	return found && strings.Index(rest, "}") > 0
}

// untaggable reports whether [Subkey] misses the slot of key, because a closing brace in
// key would end the tag early.
func untaggable(key string) bool { return strings.Contains(key, "}") && !hasTag(key) }
