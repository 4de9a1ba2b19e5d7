package sqlengine

import (
	"cmp"
	"fmt"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// MaxKey is the longest name that fits every database's key column, in bytes.
const MaxKey = 255

// LeaseSpec describes the lease that one Acquire asks for.
type LeaseSpec struct {
	Key string
	// Owner is stored in the row. Without re-entry it is unique to this grant.
	Owner string
	// ID is unique to this grant, even if it is a re-entry of Owner.
	ID string
	// TTL is a whole number of milliseconds, the unit of the table.
	TTL time.Duration
	// Fixed means that nothing renews the lease.
	Fixed bool
}

// Millis returns the TTL in milliseconds.
func (spec LeaseSpec) Millis() int64 { return spec.TTL.Milliseconds() }

func (e *Engine) newSpec(key string, r lock.Request) (LeaseSpec, error) {
	if err := CheckName("key", key); err != nil {
		return LeaseSpec{}, err
	}
	ttl := cmp.Or(r.TTL, e.cfg.TTL)
	if err := lifecycle.CheckTTL(ttl, e.cfg.RenewEvery); err != nil {
		return LeaseSpec{}, err
	}
	id := e.cfg.NewOwner()
	owner, err := e.owner(r.Owner, id)
	return LeaseSpec{
		Key: key, Owner: owner, ID: id,
		TTL:   ttl.Truncate(time.Millisecond),
		Fixed: r.Fixed || e.cfg.NoRenew,
	}, err
}

func (e *Engine) owner(named, generated string) (string, error) {
	switch {
	case named == "":
		return generated, CheckName("result of NewOwner", generated)
	case !e.cfg.Reentrant:
		return "", fmt.Errorf("%w: this lock is not reentrant, so it takes no owner", lock.ErrInvalid)
	}
	return named, CheckName("owner", named)
}

// CheckName returns lock.ErrInvalid for a name that some database would alter or reject.
func CheckName(what, name string) error {
	err := lifecycle.CheckName(what, name, MaxKey)
	if err == nil && (!utf8.ValidString(name) || strings.ContainsRune(name, 0)) {
		return fmt.Errorf("%w: the %s %q must be UTF-8 without NUL", lock.ErrInvalid, what, name)
	}
	return err
}
