// Package onzookeeper is a deprecated lock on ZooKeeper: a queue of numbered nodes. The lowest number
// holds the lock, and each waiter watches the node just before its own. The nodes are ephemeral:
// ZooKeeper deletes them when their client's session ends, one timeout after its last ping.
//
// The production package zklock adds what is missing here ("lockstep zookeeper/06" opens a lesson):
//   - Recovery: a broken connection ends Acquire, and the client loses its place (zookeeper/06).
//     If it reconnects to a leader that answers Sync before the Create commits, its node stays for the session.
//   - A guard against overflow: after 2^31 nodes, two clients can hold the lock (zookeeper/10).
//   - A margin for a slow server in an ensemble: our deadline can be too late (zookeeper/09).
//   - Re-entry (zookeeper/08), readers (zookeeper/13), Inspect (why/06), events and Close.
//
// With either package, a paused holder can outlive its session, so the storage must check tokens (zookeeper/05).
//
// Deprecated: read and copy impl/plain/onzookeeper, or import impl/zklock.
package onzookeeper

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
	"github.com/lockstep-sim/lockstep/impl/zklock/zkconn"
)

// Locker implements lock.Locker. Only Conn is required, and the methods take no options.
type Locker struct {
	Conn   zkconn.Conn // keeps the session alive with pings
	Clock  clock.Clock // default: real time
	Owners lock.Owners // default: random ids
}

// holder is one attempt to get the lock. If it succeeds, it is also the lock.Lease.
type holder struct {
	Locker
	queue, prefix string // our node is queue/prefix0000000042; the prefix is unique, in Curator's format
	node          zkconn.Node
	listed        time.Time // when we last asked for the queue; our session was alive then
	*lock.Grant
}

// acquire joins the queue and waits for its turn. The token is the id of the write that created our node.
func (l Locker) acquire(ctx context.Context, key string, wait bool) (lock.Lease, error) {
	owner := l.Owners.New()
	h := &holder{Locker: l, queue: "/lockstep/" + url.PathEscape(key), prefix: "_c_" + owner + "-lock-"}
	err := h.join(context.WithoutCancel(ctx)) // if cancelled, Create might arrive after leave
	if err == nil {
		err = h.awaitTurn(ctx, wait)
	}
	if err != nil {
		_ = h.leave()
		return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, err)
	}
	timeout := l.Conn.Session().Timeout
	// A Grant is our local belief that we hold the lock; it sends nothing. A timer ends it at the
	// deadline, renewals move the deadline, and End ends it at once. The caller watches its Done and Err.
	h.Grant = lock.NewGrant(l.Clock, lock.GrantInfo{
		Key: key, Owner: owner, Token: lock.Token(h.node.Czxid), HasToken: true, Deadline: h.listed.Add(timeout)})
	lock.StartWatchdog(l.Clock, h.Grant, lock.Renewal{From: h.listed, Every: timeout / 3, Timeout: timeout / 3, Renew: h.renew})
	removeListener := l.Conn.OnSessionEnd(func(int64) { h.End(lock.ErrSessionExpired) })
	h.OnEnd(removeListener)
	if l.Conn.Session().ID == 0 { // the session ended before we listened
		h.End(lock.ErrSessionExpired)
	}
	return h, nil
}

// join creates our node, and on first use its parents. ZooKeeper appends the next number to the name.
func (h *holder) join(ctx context.Context) (err error) {
	h.node, err = h.Conn.Create(ctx, h.queue+"/"+h.prefix, zkconn.EphemeralSequential) // take a number in the queue
	if errors.Is(err, zkconn.ErrNoNode) {
		_, _ = h.Conn.Create(ctx, "/lockstep", zkconn.Persistent) // the parent of all queues; it usually exists
		if _, err = h.Conn.Create(ctx, h.queue, zkconn.Persistent); err == nil || errors.Is(err, zkconn.ErrNodeExists) {
			return h.join(ctx)
		}
	}
	return err
}

// awaitTurn returns once our node is the first.
func (h *holder) awaitTurn(ctx context.Context, wait bool) error {
	number := func(name string) string { return name[strings.LastIndex(name, "-")+1:] }
	for {
		h.listed = h.Clock.Now()
		nodes, err := h.Conn.Children(ctx, h.queue) // list the queue
		if err != nil {
			return err
		}
		slices.SortFunc(nodes, func(a, b string) int { return strings.Compare(number(a), number(b)) })
		i := slices.Index(nodes, path.Base(h.node.Path))
		switch {
		case i < 0 || h.Clock.Now().Sub(h.listed) >= h.Conn.Session().Timeout: // our node is gone, or the list too old
			return lock.ErrSessionExpired
		case i == 0:
			return nil
		case !wait:
			return lock.ErrHeld
		}
		err = h.awaitDeletion(ctx, h.queue+"/"+nodes[i-1]) // then list again: that node may be a waiter that gives up
		if err != nil {
			return err
		}
	}
}

func (h *holder) awaitDeletion(ctx context.Context, other string) error {
	deleted := h.Clock.NewEvent()
	_, unwatch, err := h.Conn.Watch(ctx, other, deleted.Set) // ask to be told when that node is deleted
	if errors.Is(err, zkconn.ErrNoNode) {
		return nil // it has gone since we listed the queue
	} else if err != nil {
		return err
	}
	defer unwatch()
	return deleted.Wait(ctx, clock.NoLimit)
}

// renew runs every third of the session timeout. If our node exists, it returns a new deadline.
func (h *holder) renew(ctx context.Context) (time.Time, error) {
	deadline := h.Clock.Now().Add(h.Conn.Session().Timeout)
	err := h.Conn.Sync(ctx, h.node.Path) // make our server catch up with its leader
	if err == nil {
		_, err = h.Conn.Get(ctx, h.node.Path) // is our node still there?
	}
	if errors.Is(err, zkconn.ErrNoNode) {
		err = lock.ErrNotHeld
	}
	return deadline, err
}

// Release deletes our node, which wakes the next waiter. lock.ErrNotHeld means that the lease had ended.
func (h *holder) Release(context.Context) error {
	wasHeld := h.End(lock.ErrReleased)
	if !wasHeld && errors.Is(h.Err(), lock.ErrReleased) { // a second call
		return lock.ErrNotHeld
	}
	err := h.leave()
	if !wasHeld || errors.Is(err, zkconn.ErrNoNode) {
		return lock.ErrNotHeld
	}
	return err
}

// leave deletes our node, and keeps trying: left behind, it would block the queue while the session lives.
func (h *holder) leave() (err error) {
	nodes := []string{path.Base(h.node.Path)}
	if h.node.Path == "" { // we got no reply to Create, but the node may exist
		err = h.Conn.Sync(context.Background(), h.queue) // wait for a Create that the ensemble has yet to commit
		if err == nil {
			nodes, err = h.Conn.Children(context.Background(), h.queue) // list the queue to find our node
		}
	}
	for _, name := range nodes {
		if strings.HasPrefix(name, h.prefix) {
			err = h.Conn.Delete(context.Background(), h.queue+"/"+name) // delete our own node
		}
	}
	if errors.Is(err, zkconn.ErrDisconnected) || errors.Is(err, zkconn.ErrBusy) || errors.Is(err, zkconn.ErrServerFailure) {
		h.Clock.AfterFunc(time.Second, func() { _ = h.leave() })
	}
	return err
}

// Acquire joins the queue and waits for its turn.
func (l Locker) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.checkAndAcquire(ctx, key, opts, true)
}

// TryAcquire joins the queue, and leaves it again unless it is first.
func (l Locker) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	return l.checkAndAcquire(ctx, key, opts, false)
}

func (l Locker) checkAndAcquire(ctx context.Context, key string, opts []lock.Option, wait bool) (lock.Lease, error) {
	if key == "" || len(opts) > 0 {
		return nil, fmt.Errorf("%w: this lock needs a key, and takes no options", lock.ErrInvalid)
	}
	l.Clock = clock.Or(l.Clock)
	return l.acquire(ctx, key, wait)
}
