// Code generated from impl/plain/internal/immortal-session/lock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/immortal-session/lock.go:6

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
	ErrImmortalSessionHeld = twin.ErrHeld
	// ErrLost means that the lock, or our wait for it, ended early.
	ErrImmortalSessionLost = twin.ErrLost
)

// Lock describes a lock. Set every field; only Wait may be zero.
type ImmortalSessionLock struct {
	// Connect opens a new session, as with zk.Connect(servers, timeout).
	Connect func(timeout time.Duration) (*twin.ZooKeeper, error)

	Key  string        // the path of the queue, such as "/report"
	TTL  time.Duration // the session's timeout; use 30 s to 40 s
	Wait time.Duration // how long to wait for the lock; 0 tries once
}

// Work runs under the lock. It must stop as soon as ctx ends, because the
// lock is then lost (the cause is ErrLost) or no longer checked.
//
// Each holder gets a higher token. Send it with every write, and let the
// storage refuse one that is lower than the highest it has seen.
type ImmortalSessionWork func(ctx context.Context, token int64) error

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l ImmortalSessionLock) Do(ctx context.Context, work ImmortalSessionWork) (err error) {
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
	defer func() { err = immortalSessionCombine(err, immortalSessionRelease(conn, node)) }()

	// ZooKeeper numbers all its writes. A node's Czxid is the number of
	// the write that created it, so it makes a good token.
	exists, stat, err := conn.Exists(node) // Create returns no stat
	if err != nil {
		return err
	}
	if !exists {
		return ErrImmortalSessionLost
	}

	if err := l.awaitTurn(ctx, conn, node); err != nil {
		return err
	}
	return work(ctx, stat.Czxid) // no deadline, and no checks
}

// join creates our node. ZooKeeper appends the next number to its name.
func (l ImmortalSessionLock) join(conn *twin.ZooKeeper) (string, error) {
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
func (l ImmortalSessionLock) awaitTurn(ctx context.Context, conn *twin.ZooKeeper,
	node string) error {
	giveUp := twin.After(ctx, l.Wait)
	for ctx.Err() == nil {
		ahead, err := l.predecessor(conn, node)
		switch {
		case err != nil:
			return err
		case ahead == "":
			return ctx.Err() // we have the lock, unless ctx has ended
		case l.Wait == 0:
			return ErrImmortalSessionHeld
		}
		_, _, changed, err := conn.GetW(ahead) // sets a watch
		if err == zk.ErrNoNode {
			continue // it has gone since we listed the queue
		} else if err != nil {
			return err
		}
		switch twin.Select(ctx, changed, giveUp, ctx.Done()) {
		case 0: // list again: it may be a waiter that gave up
		case 1:
			return ErrImmortalSessionHeld
		case 2:
		}
	}
	return ctx.Err()
}

// predecessor returns the node just before ours, or "" if ours is first.
func (l ImmortalSessionLock) predecessor(conn *twin.ZooKeeper, node string) (string, error) {
	queue, _, err := conn.Children(l.Key)
	if err != nil {
		return "", err
	}
	slices.Sort(queue) // all numbers have ten digits, so they sort as text
	place := slices.Index(queue, path.Base(node))
	switch place {
	case -1:
		return "", ErrImmortalSessionLost // our node is gone
	case 0:
		return "", nil
	}
	return l.Key + "/" + queue[place-1], nil
}

// release deletes our node, which wakes the next waiter.
func immortalSessionRelease(conn *twin.ZooKeeper, node string) error {
	err := conn.Delete(node, -1) // -1 means any version
	return immortalSessionLostIfGone(err)
}

// lostIfGone returns ErrLost if err means that our node no longer exists.
func immortalSessionLostIfGone(err error) error {
	if err == zk.ErrNoNode || err == zk.ErrSessionExpired {
		return ErrImmortalSessionLost
	}
	return err
}

// combine joins two errors. If both report the loss, it keeps the first.
func immortalSessionCombine(err, next error) error {
	if errors.Is(err, ErrImmortalSessionLost) && errors.Is(next, ErrImmortalSessionLost) {
		return err
	}
	return errors.Join(err, next)
}
