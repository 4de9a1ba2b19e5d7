// Package onetcd is a deprecated lock on etcd: a queue of keys, ordered by revision, which is etcd's
// count of all writes. The oldest key holds the lock, and each waiter watches the key just before its
// own. Every key is tied to a session, which etcd calls a lease. One TTL after a client dies, both go.
//
// The production package etcdlock adds what is missing here ("lockstep etcd/01" opens a lesson):
//   - Recovery: an error ends Acquire (zookeeper/06), and a stuck connection costs the lock (redis/23).
//   - Checks of the key: a holder does not notice if somebody deletes it (etcd/04).
//   - One session for all locks (etcd/01), fenced writes (etcd/05), Inspect (why/06), events and Close.
//
// With either package, a paused holder can outlive its session, so the storage must check tokens (etcd/05).
//
// Deprecated: read and copy impl/plain/onetcd, or import impl/etcdlock.
package onetcd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/url"
	"slices"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	etcd "github.com/lockstep-sim/lockstep/impl/etcdlock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// acquire creates a session, puts our key at the end of the queue, and waits until it is first.
func (l Locker) acquire(ctx context.Context, key string, opts []lock.Option, wait bool) (lock.Lease, error) {
	if key == "" || len(opts) > 0 {
		return nil, fmt.Errorf("%w: this lock needs a key, and takes no options", lock.ErrInvalid)
	}
	h := l.newHolder()
	queue := url.PathEscape(key) + "/"
	owner, sent := h.Owners.New(), h.Clock.Now()
	if _, err := h.Store.Grant(ctx, h.session, h.TTL); err != nil { // create the session
		return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, err)
	}
	put, err := h.Store.Txn(ctx, etcd.Txn{Then: []etcd.Op{etcd.Put(queue+owner, owner, h.session)}}) // join the queue
	// A lock.Grant is our local belief that the session lives; it sends nothing. A timer ends it at the
	// deadline, each renewal moves the deadline, and End ends it at once. The caller watches its Done and Err.
	h.Grant = lock.NewGrant(h.Clock, lock.GrantInfo{Key: key, Owner: owner, Deadline: sent.Add(h.TTL),
		Token: lock.Token(put.Revision), HasToken: true}) // revisions only grow, so ours is the fencing token
	if err == nil { // a waiter needs keep-alives too, or it would drop out of the queue
		lock.StartWatchdog(h.Clock, h.Grant, lock.Renewal{From: sent, Every: h.TTL / 3, Timeout: h.TTL / 3, Renew: h.renew})
		err = h.awaitTurn(ctx, queue, put.Revision, wait)
	}
	if err == nil {
		return h, nil
	}
	if h.Err() != nil {
		err = h.Err() // the session has ended, which is the real cause
	}
	_ = h.Release(ctx) // leave the queue; if this fails too, our key expires with its session
	return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, err)
}

// awaitTurn returns once no key in the queue is older than ours, which has the given revision.
func (h *holder) awaitTurn(ctx context.Context, queue string, ours int64, wait bool) error {
	ctx, stop := lock.WithLease(ctx, h) // stop waiting if our session ends
	defer stop()
	for {
		keys, err := h.list(ctx, queue, 2, ours) // our key, and then the next older one
		if err != nil {
			return err
		}
		switch {
		case len(keys) == 0 || keys[0].CreateRevision != ours:
			return lock.ErrSessionExpired // our key has gone
		case !h.Clock.Now().Before(h.Deadline()):
			return lock.ErrSessionExpired // we were paused, and it may have gone since
		case len(keys) == 1:
			return nil // we are first, and hold the lock
		case !wait:
			return lock.ErrHeld
		}
		// Wait, then read again: the older key may belong to a waiter that gives up.
		if err := h.awaitDeletion(ctx, keys[1].Key); err != nil {
			return err
		}
	}
}

// list reads the queue backwards from our key. It skips keys without a session, which are somebody's data.
func (h *holder) list(ctx context.Context, queue string, limit int, ours int64) ([]etcd.KV, error) {
	got, err := h.Store.Txn(ctx, etcd.Txn{Then: []etcd.Op{etcd.Newest(queue, limit, ours)}})
	if err != nil {
		return nil, err
	}
	isData := func(kv etcd.KV) bool { return kv.Lease == 0 }
	if limit > 0 && slices.ContainsFunc(got.Read[0], isData) {
		return h.list(ctx, queue, 0, ours) // the data may hide an older key, so read without a limit
	}
	return slices.DeleteFunc(got.Read[0], isData), nil
}

func (h *holder) awaitDeletion(ctx context.Context, other string) error {
	watch, err := h.Store.Watch(ctx, other)
	if err != nil {
		return err
	}
	defer watch.Close()
	got, err := h.Store.Txn(ctx, etcd.Txn{Then: []etcd.Op{etcd.Get(other)}})
	if err != nil {
		return err
	}
	if len(got.Read[0]) == 0 {
		return nil // it went before the watch began
	}
	return watch.WaitDeleted(ctx)
}

// renew runs every third of the TTL. It renews the session and returns our new deadline.
func (h *holder) renew(ctx context.Context) (time.Time, error) {
	deadline := h.Clock.Now().Add(h.TTL)
	_, err := h.Store.KeepAlive(ctx, h.session)
	if errors.Is(err, etcd.ErrLeaseNotFound) {
		err = lock.ErrSessionExpired
	}
	return deadline, err
}

// Release revokes the session, which deletes our key. lock.ErrNotHeld means that we had lost the lock.
func (h *holder) Release(ctx context.Context) error {
	wasHeld := h.End(lock.ErrReleased)
	if !wasHeld {
		return lock.ErrNotHeld
	}
	ctx, cancel := h.Clock.WithTimeout(context.WithoutCancel(ctx), h.TTL/3)
	defer cancel()
	err := h.Store.Revoke(ctx, h.session)
	if errors.Is(err, etcd.ErrLeaseNotFound) {
		return lock.ErrNotHeld
	}
	return err
}

// Acquire joins the queue and waits for its turn.
func (l Locker) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.acquire(ctx, key, opts, true)
}

// TryAcquire joins the queue, and leaves it again unless it is first.
func (l Locker) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.acquire(ctx, key, opts, false)
}

// holder waits, and is then a lock.Lease. It inherits the fields and methods of Locker and Grant.
type holder struct {
	Locker
	*lock.Grant
	session etcd.LeaseID
}

// Locker implements lock.Locker. Only Store is required, and the methods take no options.
type Locker struct {
	Store    etcd.Store          // from etcdlock.NewStore, a thin adapter of the etcd client
	TTL      time.Duration       // how long a session lives without a keep-alive; default 30 s
	Clock    clock.Clock         // default: real time
	Owners   lock.Owners         // default: random ids
	LeaseIDs func() etcd.LeaseID // for the sessions; default: random ids
}

// newHolder fills in the defaults, and chooses an id for the session.
func (l Locker) newHolder() *holder {
	l.TTL = cmp.Or(l.TTL, 30*time.Second) // the first that is not zero
	l.Clock = clock.Or(l.Clock)
	if l.LeaseIDs != nil {
		return &holder{Locker: l, session: l.LeaseIDs()}
	}
	return &holder{Locker: l, session: etcd.LeaseID(rand.Int64())}
}
