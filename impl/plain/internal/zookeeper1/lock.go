// Code generated from zookeeper1.diff. DO NOT EDIT.

// An earlier version of the ZooKeeper lock: the release is one request.
// That is enough unless somebody deletes the queue (lesson zookeeper/03).
package onzookeeper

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
	ErrHeld = errors.New("the lock is held")
	// ErrLost means that the lock, or our wait for it, ended early.
	ErrLost = errors.New("the lock was lost")
)

// Lock describes a lock. Set every field; only Wait may be zero.
type Lock struct {
	// Connect opens a new session, as with zk.Connect(servers, timeout).
	Connect func(timeout time.Duration) (*zk.Conn, error)

	Key  string        // the path of the queue, such as "/report"
	TTL  time.Duration // the session's timeout; try 30 s, at most 40 s
	Wait time.Duration // how long to wait for the lock; 0 tries once
}

// Work runs under the lock. It must stop as soon as ctx ends, because the
// lock is then lost (the cause is ErrLost) or no longer checked.
//
// Each holder gets a higher token. Send it with every write, and let the
// storage refuse one that is lower than the highest it has seen.
type Work func(ctx context.Context, token int64) error

// Do takes the lock, calls work, and releases the lock. If work is told to
// stop, Do returns the cause, such as ErrLost. Otherwise it returns work's
// error, or else the release's: cmp.Or picks the first that is not nil.
func (l Lock) Do(ctx context.Context, work Work) (err error) {
	if l.Key == "" || l.TTL <= 0 {
		return errors.New("the lock needs a Key and a TTL")
	}
	conn, err := l.Connect(l.TTL)
	if err != nil {
		return err
	}
	defer conn.Close() // whatever fails, our node ends with the session

	node, err := l.join(conn) // such as "/report/lock-0000000007"
	if err != nil {
		return err
	}
	defer func() { err = cmp.Or(err, release(conn, node)) }()

	// ZooKeeper numbers all its writes. A node's Czxid is the number of
	// the write that created it, so a later node has a higher token.
	_, stat, err := conn.Exists(node) // Create does not return the stat
	if err != nil {
		return err
	}
	token := stat.Czxid // 0 if the node is gone; awaitTurn then fails

	checkedAt, err := l.awaitTurn(ctx, conn, node)
	if err != nil {
		return err
	}

	held, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	go l.watchdog(held, conn, node, checkedAt, func() { stop(ErrLost) })
	err = work(held, token)
	return cmp.Or(context.Cause(held), err) // the first that is not nil
}

// join creates our node. ZooKeeper appends the next number to its name.
func (l Lock) join(conn *zk.Conn) (string, error) {
	const flags = zk.FlagEphemeralSequential
	acl := zk.WorldACL(zk.PermAll) // no access control
	node, err := conn.Create(l.Key+"/lock-", nil, flags, acl)
	if err != zk.ErrNoNode {
		return node, err
	}
	// Nobody has used this lock yet. Create the queue, and then our node.
	_, err = conn.Create(l.Key, nil, zk.FlagPersistent, acl)
	if err != nil && err != zk.ErrNodeExists {
		return "", err
	}
	return conn.Create(l.Key+"/lock-", nil, flags, acl)
}

// awaitTurn waits until our node is the first, or Wait is over. It returns
// the time of its last look at the queue, from which the watchdog counts.
func (l Lock) awaitTurn(ctx context.Context, conn *zk.Conn,
	node string) (checkedAt time.Time, err error) {
	giveUp := time.After(l.Wait)
	for ctx.Err() == nil {
		checkedAt = time.Now()
		ahead, err := l.predecessor(conn, node)
		switch {
		case err != nil:
			return checkedAt, err
		case ahead == "":
			return checkedAt, nil // we have the lock
		case l.Wait == 0:
			return checkedAt, ErrHeld
		}
		_, _, changed, err := conn.GetW(ahead) // sets a watch
		if err == zk.ErrNoNode {
			continue // it has gone since we listed the queue
		} else if err != nil {
			return checkedAt, err
		}
		select {
		case <-changed: // list again: it may be a waiter that gave up
		case <-giveUp:
			return checkedAt, ErrHeld
		case <-ctx.Done():
		}
	}
	return checkedAt, ctx.Err()
}

// predecessor returns the node just before ours, or "" if ours is first.
func (l Lock) predecessor(conn *zk.Conn, node string) (string, error) {
	queue, _, err := conn.Children(l.Key)
	if err != nil {
		return "", err
	}
	slices.Sort(queue) // all numbers have ten digits, so they sort as text
	place := slices.Index(queue, path.Base(node))
	switch place {
	case -1:
		return "", ErrLost // our node is gone
	case 0:
		return "", nil
	}
	return l.Key + "/" + queue[place-1], nil
}

// Any request restarts the session's timeout, but only once our server has
// reported it to the leader. If that server dies first, the leader still
// counts from our check before, a sixth of the TTL earlier. So we stop a
// third early: one sixth for that, and another to spare.

// watchdog checks our node until ctx ends. It calls lost if the node is
// gone, or if two thirds of the TTL pass without a successful check.
func (l Lock) watchdog(ctx context.Context, conn *zk.Conn, node string,
	checkedAt time.Time, lost func()) {
	trusted := l.TTL * 2 / 3
	expiry := time.AfterFunc(time.Until(checkedAt.Add(trusted)), lost)
	defer expiry.Stop()
	for sleepUntil(ctx, checkedAt.Add(l.TTL/6)) {
		checkedAt = time.Now()
		err := check(conn, node) // expiry fires even if this hangs
		if err == nil {
			expiry.Reset(time.Until(checkedAt.Add(trusted)))
		} else if err == zk.ErrNoNode || err == zk.ErrSessionExpired {
			lost()
			return
		}
	}
}

// check returns nil if our node still exists. A waiter needs no checks,
// because conn also sends pings that keep the session alive.
func check(conn *zk.Conn, node string) error {
	// Our server may lag behind the others, or be cut off from them. Sync
	// makes it catch up first, so that Get does not answer from old data.
	if _, err := conn.Sync(node); err != nil {
		return err
	}
	// If somebody deletes the queue, its numbers start again. A node with
	// our name can then belong to another session, and ours is gone.
	_, stat, err := conn.Get(node)
	if err == nil && stat.EphemeralOwner != conn.SessionID() {
		return zk.ErrNoNode
	}
	return err
}

// release deletes our node, which wakes the next waiter.
func release(conn *zk.Conn, node string) error {
	err := conn.Delete(node, -1) // -1 means any version
	if err == zk.ErrNoNode || err == zk.ErrSessionExpired {
		return ErrLost
	}
	return err
}

// sleepUntil waits until t. It returns false if ctx ends first.
func sleepUntil(ctx context.Context, t time.Time) bool {
	select {
	case <-time.After(time.Until(t)):
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}
