// Code generated from impl/plain/onetcd/lock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/onetcd/lock.go:5

import (
	"context"
	"crypto/rand" // rand.Text needs Go 1.24
	"errors"
	"math"
	"time"

	"go.etcd.io/etcd/api/v3/v3rpc/rpctypes"
	clientv3 "go.etcd.io/etcd/client/v3"
)

var (
	// ErrHeld means that no try within Wait found the lock free. If ctx
	// ends first, even on a busy lock, you get the error of ctx instead.
	ErrOnetcdHeld = twin.ErrHeld
	// ErrLost means that the lock, or our wait for it, ended early.
	ErrOnetcdLost = twin.ErrLost
)

// Lock describes a lock. Set every field; only Wait may be zero.
type OnetcdLock struct {
	Etcd *clientv3.Client
	Key  string        // the queue is the keys that begin with Key+"/"
	TTL  time.Duration // how long a dead holder blocks; try 30 s
	Wait time.Duration // how long to wait for the lock; 0 tries once
}

// Work runs under the lock. It must stop as soon as ctx ends, because the
// lock is then lost (the cause is ErrLost) or no longer renewed.
//
// Each holder gets a higher token. Send it with every write, and let the
// storage refuse one that is lower than the highest it has seen.
type OnetcdWork func(ctx context.Context, token int64) error

// lease is a countdown in etcd. When it ends, etcd deletes its keys.
type onetcdLease struct {
	id   clientv3.LeaseID
	sent time.Time // when we sent the request that began the TTL
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l OnetcdLock) Do(ctx context.Context, work OnetcdWork) (err error) {
	if l.Key == "" || l.TTL <= 0 {
		return errors.New("the lock needs a Key and a TTL")
	}
	ours, err := l.grant(ctx)
	if err != nil {
		return err
	}
	defer func() { err = onetcdCombine(err, l.release(ctx, ours)) }()

	// Renew from now on: a waiter's key needs the lease too.
	held, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	twin.Go(ctx, l.watchdog, held, ours, func() { stop(ErrOnetcdLost) })

	revision, err := l.join(held, ours)
	if err == nil {
		err = l.awaitTurn(held, revision)
	}
	if err == nil {
		err = work(held, revision) // revisions only grow: a good token
	}
	return onetcdCombine(err, onetcdLoss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func onetcdLoss(held context.Context) error {
	if context.Cause(held) == ErrOnetcdLost {
		return ErrOnetcdLost
	}
	return nil
}

// grant asks for a new lease. etcd counts its TTL in whole seconds.
func (l OnetcdLock) grant(ctx context.Context) (onetcdLease, error) {
	ctx, cancel := twin.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	sent := twin.Now(ctx)
	granted, err := l.Etcd.Grant(ctx, int64(math.Ceil(l.TTL.Seconds())))
	if err != nil {
		return onetcdLease{}, err
	}
	return onetcdLease{granted.ID, sent}, nil
}

// join creates our key. etcd numbers all writes, and calls the number a
// revision. join returns ours, which is our place in the queue.
func (l OnetcdLock) join(ctx context.Context, ours onetcdLease) (int64, error) {
	owner := twin.Text(ctx)    // a new random id
	key := l.Key + "/" + owner // so every caller has a key of its own
	put, err := l.Etcd.Put(ctx, key, owner, clientv3.WithLease(ours.id))
	if err != nil {
		return 0, err
	}
	return put.Header.Revision, nil
}

// awaitTurn returns once no key is older than ours, or Wait is over.
func (l OnetcdLock) awaitTurn(ctx context.Context, revision int64) error {
	// An etcd server that is cut off from its leader sees no release.
	// WithRequireLeader makes it end our watch, instead of staying silent.
	ctx, cancel := context.WithCancel(clientv3.WithRequireLeader(ctx))
	defer cancel() // ends our watches
	giveUp := twin.After(ctx, l.Wait)
	for {
		// Kvs[0] should be our own key, and Kvs[1] the one just before it.
		got, err := l.Etcd.Get(ctx, l.Key+"/", onetcdUpTo(revision)...)
		switch {
		case err != nil:
			return err
		case len(got.Kvs) == 0 || got.Kvs[0].CreateRevision != revision:
			return ErrOnetcdLost // our key is gone: its lease may have ended
		case len(got.Kvs) == 1:
			return nil // nobody is ahead of us, so we have the lock
		case l.Wait == 0:
			return ErrOnetcdHeld
		}
		// Watch from just after our read, so that we miss no change. The
		// channel is also closed when ctx ends.
		ahead, next := string(got.Kvs[1].Key), got.Header.Revision+1
		changed := l.Etcd.Watch(ctx, ahead, clientv3.WithRev(next))
		switch event := twin.Closed(changed); twin.Select(ctx, changed, giveUp) {
		case 0: // read again: maybe only a waiter left
			if event.Err() != nil { // the watch failed, so do not rush
				onetcdSleepUntil(ctx, twin.Now(ctx).Add(time.Second))
			}
		case 1:
			return ErrOnetcdHeld
		}
	}
}

// upTo selects the two newest keys that were created up to a revision.
func onetcdUpTo(revision int64) []clientv3.OpOption {
	const byAge = clientv3.SortByCreateRevision
	return []clientv3.OpOption{
		clientv3.WithPrefix(),
		clientv3.WithMaxCreateRev(revision), // none that came after us
		clientv3.WithSort(byAge, clientv3.SortDescend),
		clientv3.WithLimit(2),
	}
}

// watchdog renews the lease every third of its TTL, until ctx ends. It
// calls lost if the lease is gone, or if a TTL passes without renewal.
// After any other error, the next try may still be in time.
func (l OnetcdLock) watchdog(ctx context.Context, ours onetcdLease, lost func()) {
	// This timer fires on time even while etcd does not answer.
	expiry := twin.AfterFunc(ctx, twin.Until(ctx, ours.sent.Add(l.TTL)), lost)
	defer expiry.Stop()
	for onetcdSleepUntil(ctx, ours.sent.Add(l.TTL/3)) {
		ours.sent = twin.Now(ctx)
		err := l.renew(ctx, ours)
		if err == nil {
			expiry.Reset(twin.Until(ctx, ours.sent.Add(l.TTL)))
		} else if err == rpctypes.ErrLeaseNotFound {
			lost()
			return
		}
	}
}

func (l OnetcdLock) renew(ctx context.Context, ours onetcdLease) error {
	ctx, cancel := twin.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	_, err := l.Etcd.KeepAliveOnce(ctx, ours.id)
	return err
}

// release ends the lease, and with it our key, even if the caller has
// cancelled ctx. That wakes the next waiter.
func (l OnetcdLock) release(ctx context.Context, ours onetcdLease) error {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	_, err := l.Etcd.Revoke(ctx, ours.id)
	if err == rpctypes.ErrLeaseNotFound {
		return ErrOnetcdLost
	}
	return err
}

// sleepUntil waits until t. It returns false if ctx ends first.
func onetcdSleepUntil(ctx context.Context, t time.Time) bool {
	switch twin.Select(ctx, twin.After(ctx, twin.Until(ctx, t)), ctx.Done()) {
	case 0:
	case 1:
	}
	return ctx.Err() == nil
}

// combine joins two errors. If both report the loss, it keeps the first.
func onetcdCombine(err, next error) error {
	if errors.Is(err, ErrOnetcdLost) && errors.Is(next, ErrOnetcdLost) {
		return err
	}
	return errors.Join(err, next)
}

var _ = rand.Text // keeps the import in use
