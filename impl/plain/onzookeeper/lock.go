// Package onzookeeper is a ZooKeeper lock to read and copy: a queue of
// numbered nodes, each of which ends with its client's session. The lowest
// number holds the lock; each waiter watches the node just before its own.
//
// ZooKeeper is a group of servers. A client talks to any one of them, and
// one, the leader, ends the sessions that have been silent for too long.
package onzookeeper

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
	ErrHeld = errors.New("the lock is held")
	// ErrLost means that the lock, or our wait for it, ended early.
	ErrLost = errors.New("the lock was lost")
)

// Lock describes a lock. Set every field; only Wait may be zero.
type Lock struct {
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
type Work func(ctx context.Context, token int64) error

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l Lock) Do(ctx context.Context, work Work) (err error) {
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
	defer func() { err = combine(err, release(conn, node)) }()

	// ZooKeeper numbers all its writes. A node's Czxid is the number of
	// the write that created it, so it makes a good token.
	exists, stat, err := conn.Exists(node) // Create returns no stat
	if err != nil {
		return err
	}
	if !exists {
		return ErrLost
	}

	// Check while we wait, too. Our server can list an outdated queue, so
	// being first in it does not prove that our session is alive.
	held, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	go l.watchdog(held, conn, node, began, func() { stop(ErrLost) })

	err = l.awaitTurn(held, conn, node)
	if err == nil {
		err = work(held, stat.Czxid)
	}
	return combine(err, loss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func loss(held context.Context) error {
	if context.Cause(held) == ErrLost {
		return ErrLost
	}
	return nil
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
		return "", fmt.Errorf("create in %s: %w", path.Dir(l.Key), err)
	}
	return conn.Create(l.Key+"/lock-", nil, flags, acl)
}

// awaitTurn waits until our node is the first, or Wait is over.
func (l Lock) awaitTurn(ctx context.Context, conn *zk.Conn,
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
			return ErrHeld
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
			return ErrHeld
		case <-ctx.Done():
		}
	}
	return ctx.Err()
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
func (l Lock) watchdog(ctx context.Context, conn *zk.Conn, node string,
	began time.Time, lost func()) {
	expiry := time.AfterFunc(time.Until(began.Add(l.TTL/2)), lost)
	defer expiry.Stop()
	for sleep(ctx, l.TTL/6) { // leaves time for a second try
		sent := time.Now()
		err := check(conn, node) // expiry fires even if this hangs
		if err == nil {
			expiry.Reset(time.Until(sent.Add(l.TTL / 2)))
		} else if err == ErrLost {
			lost()
			return
		}
	}
}

// check returns nil if our node still exists, and ErrLost if it is gone.
func check(conn *zk.Conn, node string) error {
	// Our server answers reads alone, even if it lags behind or is cut
	// off. Sync goes to the leader, and makes our server catch up.
	if _, err := conn.Sync(node); err != nil {
		return lostIfGone(err)
	}
	// If somebody deletes the queue, its numbers start again. A node with
	// our name can then belong to another session.
	_, stat, err := conn.Get(node)
	if err == nil && stat.EphemeralOwner != conn.SessionID() {
		return ErrLost
	}
	return lostIfGone(err)
}

// release deletes our node, which wakes the next waiter.
func release(conn *zk.Conn, node string) error {
	err := check(conn, node) // so that we delete nobody else's node
	if err == nil {
		err = conn.Delete(node, -1) // -1 means any version
	}
	return lostIfGone(err)
}

// lostIfGone returns ErrLost if err means that our node no longer exists.
func lostIfGone(err error) error {
	if err == zk.ErrNoNode || err == zk.ErrSessionExpired {
		return ErrLost
	}
	return err
}

// sleep waits for d. It returns false if ctx ends first.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
	return ctx.Err() == nil
}

// combine joins two errors. If both report the loss, it keeps the first.
func combine(err, next error) error {
	if errors.Is(err, ErrLost) && errors.Is(next, ErrLost) {
		return err
	}
	return errors.Join(err, next)
}

// Limits, with the lessons that show them. To watch one, get
// github.com/lockstep-sim/lockstep and run "lockstep zookeeper/05".
//
//   - A paused holder can outlive its session. Only a storage that checks
//     the token stops its late write (zookeeper/05).
//   - A leader that is cut off answers checks for 12 s, or rarely 22 s. If
//     half the TTL is less, two clients can work (zookeeper/09). The same
//     holds if the server silently cuts the TTL to its maximum of 40 s.
//   - Key must be this lock's alone (zookeeper/11), below a parent that
//     exists. It stays for ever, so a Key for each order fills the server.
//     Its numbers overflow after 2^31 calls (zookeeper/10).
//   - If somebody deletes a node or the queue, two clients can work until
//     the next check, or release each other's nodes (redis/03). If
//     ZooKeeper loses its data, the tokens start again.
//   - Neither ctx nor Wait ends a request that hangs. A broken connection
//     can fail Do, and leave our node for about a TTL (zookeeper/06).
//   - Each call has its own connection, and a server accepts 60 from one
//     host. A holder that asks again waits for itself (zookeeper/08).
