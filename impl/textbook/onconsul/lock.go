// Package onconsul is a lock on Consul: a key that one session at a time can acquire. If the client stops renewing,
// Consul ends the session after one to two TTLs. The key then stays closed for the lock-delay, so a slow holder can stop.
//
// The production package consullock adds what is missing here ("lockstep consul/01" opens a lesson):
//   - Recovery: an error ends Acquire (consul/03).
//   - A prompt hand-over: a waiter that was refused just before a release sleeps for Poll (choose/03).
//   - Shared sessions: each attempt creates and destroys its own, and released keys stay (consul/01).
//   - A holder that notices when somebody deletes its key (consul/05), Inspect (why/06), events and Close.
//
// With either package, a release wakes all waiters, in no order (choose/03). A paused holder
// can outlive both session and lock-delay, so the storage must check tokens (consul/04).
package onconsul

import (
	"cmp"
	"context"
	"fmt"
	"time"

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

// holder is one attempt to get the lock. If it succeeds, it is also the lock.Lease.
type holder struct {
	Locker
	session string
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
	h := &holder{Locker: l, session: session}
	// A Grant is our local belief that our session lives; it sends nothing. A timer ends it at the
	// deadline, renewals move the deadline, and End ends it at once. The caller watches its Done and Err.
	h.Grant = lock.NewGrant(l.Clock, lock.GrantInfo{Key: key, Owner: l.Owners.New(), Deadline: sent.Add(l.safeFor())})
	lock.StartWatchdog(l.Clock, h.Grant, lock.Renewal{From: sent, Every: l.safeFor() / 3, Timeout: l.safeFor() / 3, Renew: h.renew})
	if err := h.take(ctx, wait); err != nil {
		if h.Err() != nil { // our session has ended, which is the real cause
			err = h.Err()
		}
		_ = h.Release(ctx) // after a lost reply, the key may be ours
		return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, err)
	}
	return h, nil
}

// take returns once our session has acquired the key.
func (h *holder) take(ctx context.Context, wait bool) error {
	ctx, stop := lock.WithLease(ctx, h) // stop waiting if our session ends
	defer stop()
	fresh := &api.QueryOptions{RequireConsistent: true}
	claim := &api.KVPair{Key: h.Key(), Session: h.session, Value: []byte(h.Owner())}
	for {
		_, _, err := h.Client.KV().Acquire(claim, with(ctx)) // bind the key to our session if it is free; a refusal is no error
		if err != nil {
			return err
		}
		pair, meta, err := h.Client.KV().Get(h.Key(), fresh.WithContext(ctx)) // who has the key now, and since which index?
		switch {
		case err != nil:
			return err
		case !h.Clock.Now().Before(h.Deadline()):
			return lock.ErrSessionExpired // we were paused, and the reply may be stale
		case pair != nil && pair.Session == h.session:
			h.index = pair.ModifyIndex
			return nil
		case !wait:
			return lock.ErrHeld
		case pair == nil || pair.Session == "": // in its lock-delay, or just released: no wake-up will come
			err = h.Clock.Sleep(ctx, h.Poll)
		default:
			changed := &api.QueryOptions{WaitIndex: meta.LastIndex, WaitTime: h.TTL}
			_, _, err = h.Client.KV().Get(h.Key(), changed.WithContext(ctx)) // a blocking query: it returns when the key changes
		}
		if err != nil {
			return err
		}
	}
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
	ours, _, err := h.Client.KV().Release(&api.KVPair{Key: h.Key(), Session: h.session}, with(ctx))
	_, _ = h.Client.Session().Destroy(h.session, with(ctx)) // if this fails, the session expires
	if err == nil && !ours {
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
	if key == "" || len(opts) > 0 {
		return nil, fmt.Errorf("%w: this lock needs a key, and takes no options", lock.ErrInvalid)
	}
	l.TTL = cmp.Or(l.TTL, 15*time.Second) // Or returns its first argument that is not zero
	l.LockDelay = cmp.Or(l.LockDelay, 15*time.Second)
	l.Poll = cmp.Or(l.Poll, time.Second)
	l.Clock = clock.Or(l.Clock)
	return l.acquire(ctx, key, wait)
}

// with passes ctx to a write of the Consul client.
func with(ctx context.Context) *api.WriteOptions { return new(api.WriteOptions).WithContext(ctx) }
