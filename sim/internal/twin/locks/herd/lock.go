// Code generated from impl/plain/internal/herd/lock.go. DO NOT EDIT.

package onzookeeper

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../../impl/plain/internal/herd/lock.go:6

import (
	"cmp"
	"context"
	"errors"
	"path"
	"slices"
	"time"

	"github.com/go-zookeeper/zk"
)

var (
	// ErrHeld means that no try within Wait found the lock free.
	ErrHeld = twin.ErrHeld
	// ErrLost means that the lock, or our wait for it, ended early.
	ErrLost = twin.ErrLost
)

// Lock describes a lock. Set every field; only Wait may be zero.
type Lock struct {
	// Connect opens a new session, as with zk.Connect(servers, timeout).
	Connect func(timeout time.Duration) (*twin.ZooKeeper, error)

	Key  string        // the path of the queue, such as "/order-42"
	TTL  time.Duration // the session's timeout; try 30 s
	Wait time.Duration // how long to wait for the lock; 0 tries once
}

// Work runs under the lock. It must stop as soon as ctx ends, because the
// lock is then lost (the cause is ErrLost) or no longer checked.
//
// Each holder gets a higher token. Send it with every write, and let the
// storage refuse one that is lower than the highest it has seen.
type Work func(ctx context.Context, token int64) error

// lease is what a holder knows.
type lease struct {
	conn *twin.ZooKeeper
	node string    // ours, such as "/order-42/lock-0000000007"
	sent time.Time // when we sent the latest request that saw our node
}

// Do takes the lock, calls work, and releases the lock. If the lock is
// lost or ctx ends meanwhile, it returns that cause, and not work's error.
func (l Lock) Do(ctx context.Context, work Work) (err error) {
	if l.Key == "" || l.TTL <= 0 {
		return errors.New("the lock needs a Key and a TTL")
	}
	conn, err := l.Connect(l.TTL)
	if err != nil {
		return err
	}
	defer conn.Close() // whatever fails, our node ends with the session

	ours := lease{conn: conn}
	if ours.node, err = l.join(conn); err != nil {
		return err
	}
	defer func() { err = cmp.Or(err, release(ours)) }()

	// The token is the id of the write that created our node. Unlike the
	// node's own number, it grows even if somebody deletes the queue.
	_, stat, err := conn.Exists(ours.node) // only to read its stat
	if err != nil {
		return err
	}
	token := stat.Czxid

	if err := l.awaitTurn(ctx, &ours); err != nil {
		return err
	}

	held, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	twin.Go(ctx, l.watchdog, held, ours, func() { stop(ErrLost) })
	err = work(held, token)
	return cmp.Or(context.Cause(held), err) // the first that is not nil
}

// join creates our node. ZooKeeper appends the next number to its name.
func (l Lock) join(conn *twin.ZooKeeper) (string, error) {
	const flags = zk.FlagEphemeralSequential
	acl := zk.WorldACL(zk.PermAll)
	node, err := conn.Create(l.Key+"/lock-", nil, flags, acl)
	if err != zk.ErrNoNode {
		return node, err
	}
	// Nobody has used this lock yet. Create the queue, and start again.
	_, err = conn.Create(l.Key, nil, zk.FlagPersistent, acl)
	if err != nil && err != zk.ErrNodeExists {
		return "", err
	}
	return l.join(conn)
}

// awaitTurn returns once our node is the first, or Wait is over. It sets
// ours.sent, from which the watchdog counts.
func (l Lock) awaitTurn(ctx context.Context, ours *lease) error {
	giveUp := twin.After(ctx, l.Wait)
	for ctx.Err() == nil {
		ours.sent = twin.Now(ctx)
		ahead, err := l.predecessor(*ours)
		switch {
		case err != nil:
			return err
		case ahead == "":
			return nil // we have the lock
		case l.Wait == 0:
			return ErrHeld
		}
		_, _, changed, err := ours.conn.GetW(ahead) // sets a watch
		if err == zk.ErrNoNode {
			continue // it has gone since we listed the queue
		} else if err != nil {
			return err
		}
		switch twin.Select(ctx, changed, giveUp, ctx.Done()) {
		case 0: // list again: it may be a waiter that gave up
		case 1:
			return ErrHeld
		case 2:
		}
	}
	return ctx.Err()
}

// predecessor returns the holder's node, or "" if that is ours.
func (l Lock) predecessor(ours lease) (string, error) {
	queue, _, err := ours.conn.Children(l.Key)
	if err != nil {
		return "", err
	}
	slices.Sort(queue) // all numbers have ten digits, so they sort as text
	place := slices.Index(queue, path.Base(ours.node))
	switch place {
	case -1:
		return "", ErrLost // our node is gone
	case 0:
		return "", nil
	}
	return l.Key + "/" + queue[0], nil
}

// watchdog checks our node every third of the TTL, until ctx ends. It
// calls lost if the node is gone, or if a TTL passes without a sign of it.
// After any other error, the next try may still be in time.
func (l Lock) watchdog(ctx context.Context, ours lease, lost func()) {
	// This timer fires on time even while ZooKeeper does not answer.
	expiry := twin.AfterFunc(ctx, twin.Until(ctx, ours.sent.Add(l.TTL)), lost)
	defer expiry.Stop()
	for sleepUntil(ctx, ours.sent.Add(l.TTL/3)) {
		ours.sent = twin.Now(ctx)
		err := check(ours)
		if err == nil {
			expiry.Reset(twin.Until(ctx, ours.sent.Add(l.TTL)))
		} else if err == zk.ErrNoNode || err == zk.ErrSessionExpired {
			lost()
			return
		}
	}
}

// check reads our node. The client's own pings keep the session alive.
func check(ours lease) error {
	// Our server may lag behind the others, or be cut off from them. Sync
	// makes it catch up first, so that Get does not answer from old data.
	if _, err := ours.conn.Sync(ours.node); err != nil {
		return err
	}
	_, _, err := ours.conn.Get(ours.node)
	return err
}

// release deletes our node, which wakes the next waiter.
func release(ours lease) error {
	const anyVersion = -1
	err := ours.conn.Delete(ours.node, anyVersion)
	if err == zk.ErrNoNode || err == zk.ErrSessionExpired {
		return ErrLost
	}
	return err
}

// sleepUntil waits until t. It returns false if ctx ends first.
func sleepUntil(ctx context.Context, t time.Time) bool {
	switch twin.Select(ctx, twin.After(ctx, twin.Until(ctx, t)), ctx.Done()) {
	case 0:
	case 1:
	}
	return ctx.Err() == nil
}
