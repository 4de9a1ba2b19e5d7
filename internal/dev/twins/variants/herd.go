// Code generated from herd.diff. DO NOT EDIT.

// WRONG ON PURPOSE. Every waiter watches the holder's node
// (lesson zookeeper/02).

package variants

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/go-zookeeper/zk"
)

var (
	// ErrHeld means that no try within Wait found the lock free. If ctx
	// ends first, even on a busy lock, you get the error of ctx instead.
	ErrHerdHeld = errors.New("the lock is held")
	// ErrLost means that the lock, or our wait for it, ended early.
	ErrHerdLost = errors.New("the lock was lost")
)

// Lock describes a lock. Set every field; only Wait may be zero.
type HerdLock struct {
	// Connect opens a new session, as with zk.Connect(servers, timeout).
	Connect func(timeout time.Duration) (*zk.Conn, error)

	Key  string        // the path of the queue, such as "/report"
	TTL  time.Duration // the session's timeout; use 30 s to 40 s
	Wait time.Duration // how long to wait for the lock; 0 tries once
}

// Work runs under the lock. It must stop as soon as ctx ends, because the
// lock is then lost (the cause is ErrLost) or no longer checked.
//
// Each holder gets a higher token. Send it with every write, and let the
// storage refuse one that is lower than the highest it has seen.
type HerdWork func(ctx context.Context, token int64) error

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l HerdLock) Do(ctx context.Context, work HerdWork) (err error) {
	if l.Key == "" || l.TTL <= 0 {
		return errors.New("the lock needs a Key and a TTL")
	}
	began := time.Now() // the watchdog's first deadline counts from here
	conn, err := l.Connect(l.TTL)
	if err != nil {
		return err
	}
	defer conn.Close() // whatever fails, our node ends with the session

	node, err := l.join(conn) // such as "/report/lock-0000000007"
	if err != nil {
		return err
	}
	defer func() { err = herdCombine(err, herdRelease(conn, node)) }()

	// ZooKeeper numbers all its writes. A node's Czxid is the number of
	// the write that created it, so it makes a good token.
	exists, stat, err := conn.Exists(node) // Create returns no stat
	if err != nil {
		return err
	}
	if !exists {
		return ErrHerdLost
	}

	// Check while we wait, too. Our server can list an outdated queue, so
	// being first in it does not prove that our session is alive.
	held, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	go l.watchdog(held, conn, node, began, func() { stop(ErrHerdLost) })

	err = l.awaitTurn(held, conn, node)
	if err == nil {
		err = work(held, stat.Czxid)
	}
	return herdCombine(err, herdLoss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func herdLoss(held context.Context) error {
	if context.Cause(held) == ErrHerdLost {
		return ErrHerdLost
	}
	return nil
}

// join creates our node. ZooKeeper appends the next number to its name.
func (l HerdLock) join(conn *zk.Conn) (string, error) {
	const flags = zk.FlagEphemeralSequential
	acl := zk.WorldACL(zk.PermAll) // no access control
	node, err := conn.Create(l.Key+"/lock-", nil, flags, acl)
	if err != zk.ErrNoNode {
		return node, err
	}
	// Nobody has used this lock yet. Create the queue, and then our node.
	_, err = conn.Create(l.Key, nil, zk.FlagPersistent, acl)
	if err != nil && err != zk.ErrNodeExists {
		return "", fmt.Errorf("create in %s: %w", path.Dir(l.Key), err)
	}
	return conn.Create(l.Key+"/lock-", nil, flags, acl)
}

// awaitTurn waits until our node is the first, or Wait is over.
func (l HerdLock) awaitTurn(ctx context.Context, conn *zk.Conn,
	node string) error {
	giveUp := time.After(l.Wait)
	for ctx.Err() == nil {
		ahead, err := l.predecessor(conn, node)
		switch {
		case err != nil:
			return err
		case ahead == "":
			return ctx.Err() // we have the lock, unless ctx has ended
		case l.Wait == 0:
			return ErrHerdHeld
		}
		_, _, changed, err := conn.GetW(ahead) // sets a watch
		if err == zk.ErrNoNode {
			continue // it has gone since we listed the queue
		} else if err != nil {
			return err
		}
		select {
		case <-changed: // list again: it may be a waiter that gave up
		case <-giveUp:
			return ErrHerdHeld
		case <-ctx.Done():
		}
	}
	return ctx.Err()
}

// predecessor returns the holder's node, or "" if that is ours.
func (l HerdLock) predecessor(conn *zk.Conn, node string) (string, error) {
	queue, _, err := conn.Children(l.Key)
	if err != nil {
		return "", err
	}
	slices.Sort(queue) // all numbers have ten digits, so they sort as text
	place := slices.Index(queue, path.Base(node))
	switch place {
	case -1:
		return "", ErrHerdLost // our node is gone
	case 0:
		return "", nil
	}
	return l.Key + "/" + queue[0], nil
}

// Why we stop before our session can end:
//
//  1. The leader ends a session after one TTL without news of its client.
//  2. News means our server's report, which it sends once a second. If
//     that server dies now, our latest check is never reported.
//  3. But the latest check reached the leader, and so did the report of
//     the check seconds before it. (Connect counts as the first check.)
//  4. So the session lasts for a TTL from that earlier check. The latest
//     came within half a TTL of it, and we stop after another half.

// watchdog checks our node until ctx ends. It calls lost if the node is
// gone, or if half a TTL passes without a successful check.
func (l HerdLock) watchdog(ctx context.Context, conn *zk.Conn, node string,
	began time.Time, lost func()) {
	expiry := time.AfterFunc(time.Until(began.Add(l.TTL/2)), lost)
	defer expiry.Stop()
	for herdSleep(ctx, l.TTL/6) { // leaves time for a second try
		sent := time.Now()
		err := herdCheck(conn, node) // expiry fires even if this hangs
		if err == nil {
			expiry.Reset(time.Until(sent.Add(l.TTL / 2)))
		} else if err == ErrHerdLost {
			lost()
			return
		}
	}
}

// check returns nil if our node still exists, and ErrLost if it is gone.
func herdCheck(conn *zk.Conn, node string) error {
	// Our server answers reads alone, even if it lags behind or is cut
	// off. Sync goes to the leader, and makes our server catch up.
	if _, err := conn.Sync(node); err != nil {
		return herdLostIfGone(err)
	}
	// If somebody deletes the queue, its numbers start again. A node with
	// our name can then belong to another session.
	_, stat, err := conn.Get(node)
	if err == nil && stat.EphemeralOwner != conn.SessionID() {
		return ErrHerdLost
	}
	return herdLostIfGone(err)
}

// release deletes our node, which wakes the next waiter.
func herdRelease(conn *zk.Conn, node string) error {
	err := conn.Delete(node, -1) // -1 means any version
	return herdLostIfGone(err)
}

// lostIfGone returns ErrLost if err means that our node no longer exists.
func herdLostIfGone(err error) error {
	if err == zk.ErrNoNode || err == zk.ErrSessionExpired {
		return ErrHerdLost
	}
	return err
}

// sleep waits for d. It returns false if ctx ends first.
func herdSleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

// combine joins two errors. If both report the loss, it keeps the first.
func herdCombine(err, next error) error {
	if errors.Is(err, ErrHerdLost) && errors.Is(next, ErrHerdLost) {
		return err
	}
	return errors.Join(err, next)
}
