package etcdlock

import (
	"context"
	"errors"
	"fmt"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// errKeyLeft means that a waiter's key has expired with its lease, or was deleted.
var errKeyLeft = fmt.Errorf("%w: the key in the queue is gone", lock.ErrSessionExpired)

// lock puts the key into the queue, and waits until no entry is ahead of it.
func (t *ticket) lock(ctx context.Context) error {
	ahead, err := t.enqueue(ctx)
	for err == nil && ahead != nil {
		t.waited = true
		t.call.Waiting() // ctx ends with the session, and so with Close
		ahead, err = t.waitFor(ctx, *ahead)
	}
	return err
}

// tryLock takes the lock if the queue is empty.
func (t *ticket) tryLock(ctx context.Context) error {
	prefix := queuePrefix(t.call.name)
	res, certain, err := t.call.sender().txn(ctx, Txn{
		If:   []Compare{{Key: prefix, Prefix: true}},
		Then: []Op{Put(t.key, t.owner, t.s.id)},
		Else: []Op{Get(t.key), Newest(prefix, 1, 0)},
	})
	if err := t.recordPut(res, certain, err); err != nil || t.revision != 0 {
		return err
	}
	if isEntry(prefix, res.Read[1][0]) {
		t.mayExist = t.inFlight
		return lock.ErrHeld
	}
	// The newest key is not an entry, so the queue has to be read.
	ahead, err := t.enqueue(ctx)
	if err == nil && ahead != nil {
		return lock.ErrHeld
	}
	return err
}

// enqueue puts the key into the queue and returns its predecessor, or nil. Without
// contention, this one request is the whole acquisition.
func (t *ticket) enqueue(ctx context.Context) (ahead *KV, err error) {
	res, certain, err := t.call.sender().txn(ctx, Txn{
		If:   []Compare{{Key: t.key, CreateRevision: 0}},
		Then: []Op{Put(t.key, t.owner, t.s.id), Newest(queuePrefix(t.call.name), 2, 0)},
		Else: []Op{Get(t.key)},
	})
	if err := t.recordPut(res, certain, err); err != nil {
		return nil, err
	}
	if res.Succeeded {
		if ahead, ok := t.predecessorIn(res.Read[1], 2); ok {
			return ahead, nil
		}
	}
	return t.readPredecessor(ctx)
}

// recordPut takes the outcome of a transaction whose Then puts the key and whose Else
// begins by reading it. It sets t.revision if the key exists.
func (t *ticket) recordPut(res Result, certain bool, err error) error {
	if !certain {
		t.inFlight = true
		t.s.retire()
	}
	t.mayExist = t.inFlight || err == nil
	switch {
	case errors.Is(err, ErrLeaseNotFound):
		t.s.expire()
		return errStale
	case err != nil:
		return err
	case res.Succeeded:
		t.s.setRevision(t, res.Revision)
	case len(res.Read[0]) == 0:
	case res.Read[0][0].Value == t.owner: // an unanswered attempt has succeeded
		t.s.setRevision(t, res.Read[0][0].CreateRevision)
	default: // a restored snapshot has brought back an earlier grant
		return errStale
	}
	t.call.Answered()
	return nil
}

// waitFor waits until the entry ahead is deleted, and returns the new predecessor. Without
// a watch it polls. After a failed read it pauses and returns the same predecessor,
// because the key stays in the queue while the session lives.
func (t *ticket) waitFor(ctx context.Context, ahead KV) (*KV, error) {
	next, err := t.waitForDelete(ctx, ahead)
	if errors.Is(err, ErrWatchLost) {
		if err := t.clk.Sleep(ctx, retryPause); err != nil {
			return nil, err
		}
		next, err = t.readPredecessor(ctx)
	}
	if answered(err) || errors.Is(err, errKeyLeft) {
		return next, err
	}
	if isOutage(err) {
		t.call.Outage(err)
	}
	return &ahead, t.clk.Sleep(ctx, retryPause)
}

// waitForDelete sets the watch and then reads again, so that no deletion is missed.
func (t *ticket) waitForDelete(ctx context.Context, ahead KV) (*KV, error) {
	watching, unwatch := context.WithCancel(ctx)
	defer unwatch()
	t.s.setUnwatch(t, unwatch)
	limit := t.clk.AfterFunc(t.timeout, unwatch)
	watch, err := t.store.Watch(watching, ahead.Key)
	limit.Stop()
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrWatchLost, err)
	}
	defer watch.Close()
	now, err := t.readPredecessor(ctx)
	if err != nil || now == nil || *now != ahead {
		return now, err
	}
	if err := watch.WaitDeleted(watching); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrWatchLost, err)
	}
	return t.readPredecessor(ctx)
}

// readPredecessor returns the entry before the ticket's key, or nil if that is first. It
// fails if the ticket's key is gone, because then an empty queue does not mean a grant.
func (t *ticket) readPredecessor(ctx context.Context) (*KV, error) {
	for limit := 2; ; limit = 0 {
		res, _, err := t.txn(ctx, Txn{Then: []Op{Newest(queuePrefix(t.call.name), limit, t.revision)}})
		if err != nil {
			return nil, err
		}
		t.call.Answered()
		seen := res.Read[0]
		if len(seen) == 0 || seen[0].Key != t.key {
			return nil, errKeyLeft
		}
		if ahead, ok := t.predecessorIn(seen, limit); ok {
			return ahead, nil
		}
	}
}

// predecessorIn searches seen, which begins with the ticket's key. ok is false if seen
// contains no other entry but was cut off at limit.
func (t *ticket) predecessorIn(seen []KV, limit int) (ahead *KV, ok bool) {
	for _, kv := range seen[1:] {
		if isEntry(queuePrefix(t.call.name), kv) {
			t.call.Held()
			return &kv, true
		}
	}
	return nil, limit == 0 || len(seen) < limit
}
