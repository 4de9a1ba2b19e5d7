// Package onconsul is a deprecated lock on Consul: a key that one session at a time can acquire. An unrenewed session
// ends after one to two TTLs. The key then stays closed for the lock-delay, so a slow holder can stop.
//
// The production package consullock adds what is missing here ("lockstep consul/01" opens a lesson):
//   - Recovery: an error ends Acquire (consul/03).
//   - Shared sessions: each attempt creates and destroys its own, and released keys stay (consul/01).
//   - A holder that notices when somebody deletes its key (consul/05), Inspect (why/06), events and Close.
//
// With either package, a release wakes all waiters, in no order (choose/03). A paused holder
// can outlive both session and lock-delay, so the storage must check tokens (consul/04).
//
// Deprecated: read and copy impl/plain/onconsul, or import impl/consullock.
package onconsul

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/hashicorp/consul/api"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Locker implements lock.Locker. Only Client is required, and the methods take no options.
type Locker struct {
	Client    *api.Client
	TTL       time.Duration // of the session; default 15 s, and Consul refuses less than 10 s
	LockDelay time.Duration // default 15 s; below 1 s, two clients can hold the lock when an agent leaves
	Poll      time.Duration // the pause between attempts during a lock-delay; default 1 s
	Clock     clock.Clock   // default: real time
	Owners    lock.Owners   // default: random ids
}

var errDelayed = fmt.Errorf("%w: its lock-delay has not ended", lock.ErrHeld)

// holder is one attempt to get the lock. If it succeeds, it is also the lock.Lease.
type holder struct {
	Locker
	session string
	path    string // the key as Consul reads it in a URL: a//b is a/b
	index   uint64 // at which we acquired the key
	*lock.Grant
}

// acquire creates a session, keeps renewing it, and takes the key with it.
func (l Locker) acquire(ctx context.Context, key string, wait bool) (lock.Lease, error) {
	sent := l.Clock.Now()
	settings := &api.SessionEntry{TTL: l.TTL.String(), LockDelay: l.LockDelay}
	session, _, err := l.Client.Session().CreateNoChecks(settings, with(ctx)) // a TTL, but no health checks
	if err != nil {
		return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, err)
	}
	h := &holder{Locker: l, session: session, path: strings.TrimPrefix(path.Clean("/"+key), "/")}
	if strings.HasSuffix(key, "/") {
		h.path += "/"
	}
	// A Grant is our local belief that our session lives; it sends nothing. A timer ends it at the
	// deadline, renewals move the deadline, and End ends it at once. The caller watches its Done and Err.
	h.Grant = lock.NewGrant(l.Clock, lock.GrantInfo{Key: key, Owner: l.Owners.New(), Deadline: sent.Add(l.safeFor())})
	lock.StartWatchdog(l.Clock, h.Grant, lock.Renewal{From: sent, Every: l.safeFor() / 3, Timeout: l.safeFor() / 3, Renew: h.renew})
	err = h.take(ctx, wait)
	if !l.Clock.Now().Before(h.Deadline()) { // we were paused, and the reply may be stale
		err = lock.ErrSessionExpired
	}
	if err = cmp.Or(h.Err(), err); err != nil { // if our session has ended, that is the real cause
		_ = h.Release(ctx) // after a lost reply, the key may be ours
		return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, err)
	}
	return h, nil
}

// take returns once our session has acquired the key.
func (h *holder) take(ctx context.Context, wait bool) error {
	ctx, stop := lock.WithLease(ctx, h) // stop waiting if our session ends
	defer stop()
	for {
		pair, meta, err := h.read(ctx)
		switch {
		case err != nil:
			return err
		case pair.LockIndex == 0 && len(pair.Value) > 0, // from a plain write
			pair.Flags != 0 && pair.Flags != api.LockFlagValue: // marked as something other than a lock
			return fmt.Errorf("%w: the key %q contains data", lock.ErrInvalid, h.path)
		case pair.Session == "":
			h.index, err = h.write(ctx, api.KVLock, h.Owner(), pair.ModifyIndex) // bind the key to our session
			if !wait || !errors.Is(err, lock.ErrHeld) {
				return err
			}
			if errors.Is(err, errDelayed) { // no wake-up will come
				_ = h.Clock.Sleep(ctx, h.Poll) // if ctx ends, the next read fails
			}
		case !wait:
			return lock.ErrHeld
		default:
			changed := &api.QueryOptions{WaitIndex: meta.LastIndex, WaitTime: h.TTL} // blocks until the key changes
			if _, _, err := h.Client.KV().Get(h.path, changed.WithContext(ctx)); err != nil {
				return err
			}
		}
	}
}

// read returns the key as the leader has it. An absent key has index 0.
func (h *holder) read(ctx context.Context) (*api.KVPair, *api.QueryMeta, error) {
	pair, meta, err := h.Client.KV().Get(h.path, (&api.QueryOptions{RequireConsistent: true}).WithContext(ctx))
	return cmp.Or(pair, &api.KVPair{}), meta, err
}

// write locks or unlocks the key if it still has the given index, and returns its new one. Without that check, we
// could erase data, or skip the lock-delay of a session that ends while Consul commits our request.
func (h *holder) write(ctx context.Context, verb api.KVOp, value string, index uint64) (uint64, error) {
	check := &api.KVTxnOp{Verb: api.KVCheckIndex, Key: h.path, Index: index}
	if index == 0 {
		check.Verb = api.KVCheckNotExists
	}
	change := &api.KVTxnOp{Verb: verb, Key: h.path, Session: h.session, Value: []byte(value), Flags: api.LockFlagValue}
	ok, reply, _, err := h.Client.KV().Txn(api.KVTxnOps{check, change}, new(api.QueryOptions).WithContext(ctx))
	switch {
	case err != nil:
		return 0, err
	case ok:
		return reply.Results[len(reply.Results)-1].ModifyIndex, nil
	case strings.Contains(reply.Errors[0].What, "lock delay"):
		return 0, errDelayed
	case reply.Errors[0].OpIndex == 0 && !strings.Contains(reply.Errors[0].What, "Permission denied"):
		return 0, lock.ErrHeld // the key has changed
	}
	return 0, errors.New(reply.Errors[0].What)
}

// renew runs every third of safeFor. It renews the session and returns our new deadline.
func (h *holder) renew(ctx context.Context) (time.Time, error) {
	deadline := h.Clock.Now().Add(h.safeFor())
	found, _, err := h.Client.Session().Renew(h.session, with(ctx))
	if err == nil && found == nil {
		err = lock.ErrSessionExpired
	}
	return deadline, err
}

// safeFor returns how long we can trust a renewal. An agent that leaves ends its sessions at once,
// and then only the lock-delay keeps others out. Consul cuts that delay to a minute.
func (l Locker) safeFor() time.Duration {
	if l.LockDelay < time.Second { // too short to renew in
		return l.TTL
	}
	return min(l.TTL, l.LockDelay, time.Minute)
}

// Release frees the key before the session, whose end would start the lock-delay. lock.ErrNotHeld means a lost lock.
func (h *holder) Release(ctx context.Context) error {
	if !h.End(lock.ErrReleased) {
		return lock.ErrNotHeld
	}
	ctx, cancel := h.Clock.WithTimeout(context.WithoutCancel(ctx), h.TTL/3)
	defer cancel()
	if h.index == 0 { // the reply to our write may have been lost
		if pair, _, _ := h.read(ctx); string(pair.Value) == h.Owner() {
			h.index = pair.ModifyIndex
		}
	}
	_, err := h.write(ctx, api.KVUnlock, "", h.index)
	_, _ = h.Client.Session().Destroy(h.session, with(ctx)) // if this fails, the session expires
	if errors.Is(err, lock.ErrHeld) {
		return lock.ErrNotHeld
	}
	return err
}

// Token returns the fencing token. Consul's index grows with every write.
func (h *holder) Token() (lock.Token, bool) { return lock.Token(h.index), true }

// Acquire waits until the key is free.
func (l Locker) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.checkAndAcquire(ctx, key, opts, true)
}

// TryAcquire tries once.
func (l Locker) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.checkAndAcquire(ctx, key, opts, false)
}

func (l Locker) checkAndAcquire(ctx context.Context, key string, opts []lock.Option, wait bool) (lock.Lease, error) {
	if key == "" || !utf8.ValidString(key) || len(opts) > 0 {
		return nil, fmt.Errorf("%w: this lock needs a key in UTF-8, and takes no options", lock.ErrInvalid)
	}
	l.TTL = cmp.Or(l.TTL, 15*time.Second) // Or returns its first argument that is not zero
	l.LockDelay = cmp.Or(l.LockDelay, 15*time.Second)
	l.Poll = cmp.Or(l.Poll, time.Second)
	l.Clock = clock.Or(l.Clock)
	return l.acquire(ctx, key, wait)
}

// with passes ctx to a write of the Consul client.
func with(ctx context.Context) *api.WriteOptions { return new(api.WriteOptions).WithContext(ctx) }
