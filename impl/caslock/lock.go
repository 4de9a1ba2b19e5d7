package caslock

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Locker implements lock.Locker. Only Store is required, and the methods take no options.
type Locker struct {
	Store  Store
	TTL    time.Duration // how long our records stay held without a renewal; default 15 s
	Clock  clock.Clock   // default: real time
	Owners lock.Owners   // default: random ids
}

// Acquire reads the record every fifth of our TTL, until it is free or has not changed for its holder's.
func (l Locker) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	l = l.withDefaults()
	var seen sighting
	for {
		h, err := l.attempt(ctx, key, opts, &seen)
		if err == nil || seen.since.IsZero() { // once we have read the record, we wait through errors too
			return h, err
		}
		if l.Clock.Sleep(ctx, l.TTL/5) != nil {
			return nil, fmt.Errorf("%w: %w", err, ctx.Err())
		}
	}
}

// TryAcquire takes only a free record: one read cannot tell a dead holder from a live one.
func (l Locker) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.withDefaults().attempt(ctx, key, opts, new(sighting))
}

func (l Locker) withDefaults() Locker {
	l.TTL, l.Clock = cmp.Or(l.TTL, DefaultTTL), clock.Or(l.Clock)
	return l
}

// DefaultTTL is the TTL of a Locker that sets none.
const DefaultTTL = 15 * time.Second

// sighting is a version of the record, and when the waiter first saw it.
type sighting struct {
	version int64
	since   time.Time
}

func (l Locker) attempt(ctx context.Context, key string, opts []lock.Option, seen *sighting) (lock.Lease, error) {
	if key == "" || len(opts) > 0 || l.TTL < 0 {
		return nil, fmt.Errorf("%w: this lock needs a key and a positive TTL, and takes no options", lock.ErrInvalid)
	}
	ctx, cancel := l.Clock.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	current, version, err := l.Store.Get(ctx, key)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, err)
	}
	if version != seen.version || seen.since.IsZero() { // the record has changed, so restart our stopwatch
		*seen = sighting{version, l.Clock.Now()}
	}
	if current != "" && !l.isRecord(current) {
		return nil, fmt.Errorf("%w: %w: the key contains other data", lock.ErrNotAcquired, lock.ErrHeld)
	}
	if current != "" && l.Clock.Now().Sub(seen.since) < l.ttlOf(current) {
		return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, lock.ErrHeld)
	}
	return l.take(context.WithoutCancel(ctx), key, version) // an abandoned swap could hold the lock for a TTL
}

// record returns what a holder writes, such as "A ttl=15s".
func (l Locker) record(owner string) string { return owner + " ttl=" + l.TTL.String() }

// recordForms matches a holder with its TTL, or the bare random id that older versions write.
var recordForms = regexp.MustCompile(` ttl=\S*$|^[A-Z2-7]{26}$`)

// isRecord reports whether a value may be taken over. A bare id from the caller's Owners can have any form.
func (l Locker) isRecord(value string) bool { return l.Owners != nil || recordForms.MatchString(value) }

// ttlOf returns the TTL in a record. Older versions write none, and then ours must do.
func (l Locker) ttlOf(record string) time.Duration {
	if at := strings.LastIndex(record, " ttl="); at >= 0 {
		if ttl, err := time.ParseDuration(record[at+len(" ttl="):]); err == nil && ttl > 0 {
			return ttl
		}
	}
	return l.TTL
}

// take writes our name into the record, unless a renewal or another waiter has come first.
func (l Locker) take(ctx context.Context, key string, version int64) (lock.Lease, error) {
	ctx, cancel := l.Clock.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	owner, sent := l.Owners.New(), l.Clock.Now()
	version, err := l.Store.Swap(ctx, key, version, l.record(owner)) // only if the version is unchanged
	deadline := sent.Add(l.TTL)                                      // no stopwatch can have started before we sent it
	if errors.Is(err, ErrChanged) {
		err = lock.ErrHeld
	} else if err == nil && !l.Clock.Now().Before(deadline) {
		err = lock.ErrLost // we were paused, and a waiter may have taken over
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, err)
	}
	h := &holder{l, lock.NewGrant(l.Clock, lock.GrantInfo{
		Key: key, Owner: owner, Deadline: deadline, Token: lock.Token(version), HasToken: true})}
	lock.StartWatchdog(l.Clock, h.Grant, lock.Renewal{From: sent, Every: l.TTL / 3, Timeout: l.TTL / 3, Renew: h.renew})
	return h, nil
}

// holder is a lock.Lease. Its Grant is our local belief: End ends it, and so does the deadline.
type holder struct {
	Locker
	*lock.Grant
}

// renew writes our name again. The new version restarts every waiter's stopwatch.
func (h *holder) renew(ctx context.Context) (time.Time, error) {
	deadline := h.Clock.Now().Add(h.TTL)
	return deadline, h.rewrite(ctx, h.record(h.Owner()))
}

// Release clears the record's holder. lock.ErrNotHeld means that the lease had ended.
func (h *holder) Release(ctx context.Context) error {
	wasHeld := h.End(lock.ErrReleased)
	if !wasHeld && errors.Is(h.Err(), lock.ErrReleased) { // a second call, which must not overtake the first
		return lock.ErrNotHeld
	}
	ctx, cancel := h.Clock.WithTimeout(context.WithoutCancel(ctx), h.TTL/3)
	defer cancel()
	if err := h.rewrite(ctx, ""); wasHeld {
		return err
	}
	return lock.ErrNotHeld
}

// rewrite replaces the record if it is still ours. It reads the version first, because the
// reply to our last write may have been lost.
func (h *holder) rewrite(ctx context.Context, next string) error {
	for {
		current, version, err := h.Store.Get(ctx, h.Key())
		if err != nil {
			return err
		}
		if current != h.record(h.Owner()) {
			return lock.ErrNotHeld
		}
		if _, err := h.Store.Swap(ctx, h.Key(), version, next); !errors.Is(err, ErrChanged) {
			return err
		}
	}
}
