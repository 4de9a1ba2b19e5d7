package etcdlock

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync/atomic"

	"github.com/lockstep-sim/lockstep/impl/internal/lifecycle"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// errStale means that the session turned out to be unusable before the claim entered
// the queue. The claim may be made again.
var errStale = fmt.Errorf("%w before the lock was asked for", lock.ErrSessionExpired)

// claim is one key on its way through the queue. Once granted, it is the lease's
// lifecycle.Hold.
type claim struct {
	caller
	call    *call
	owner   string
	stop    context.CancelCauseFunc // ends the wait
	s       *session
	suffix  string // sets key apart from those of the session's other claims
	key     string
	tracked bool // a request that creates the key may have been carried out
	late    bool // such a request may still be on its way
	queued  bool // it had to wait

	removed atomic.Bool // etcd has answered the withdrawal, which may run in the background

	// Written under s.mu.
	revision int64              // at which key was created, 0 before
	lease    *lifecycle.Lease   // nil before the grant
	unwatch  context.CancelFunc // ends the latest watch
}

// sender returns the caller for the requests that lead to the queue.
func (c *claim) sender() caller {
	sender := c.caller
	sender.hasty = !c.call.waits
	return sender
}

// proceed takes the claim to the head of the queue and gives it its lease.
func (c *claim) proceed(ctx context.Context) error {
	way := c.try
	if c.call.waits {
		way = c.queue
	}
	if err := way(ctx); err != nil {
		return err
	}
	info := lock.GrantInfo{Key: c.call.name, Owner: c.owner, Token: lock.Token(c.revision), HasToken: true}
	if req := c.call.req; req.Fixed {
		start, err := c.fix(ctx)
		if err != nil {
			return err
		}
		info.Deadline = start.Add(req.TTL)
	}
	lease := c.call.Start(info, c)
	lifecycle.Interruptible(lease)
	if !c.s.hold(c, lease) {
		lease.End(lock.ErrSessionExpired)
		return c.s.expired(cmp.Or(c.s.life.Err(), errKeyGone))
	}
	return nil
}

// end ends the lease or the wait of a claim that its session has dropped.
func (c *claim) end(reason error) {
	if c.lease != nil {
		c.lease.End(reason)
	} else {
		c.stop(c.s.expired(reason))
	}
}

// withdraw leaves the queue. The error is lock.ErrUnknownOutcome.
func (c *claim) withdraw(ctx context.Context) error {
	if !c.tracked || errors.Is(c.s.life.Err(), lock.ErrSessionExpired) {
		c.s.detach(ctx, c) // there is no key, or it goes with the session
		return nil
	}
	err := c.remove(ctx)
	c.removed.Store(answered(err))
	if err != nil || c.late {
		c.s.orphan(c.key)
	}
	revoked := c.s.detach(ctx, c)
	switch {
	case err != nil:
		return fmt.Errorf("%w: remove %s: %w", lock.ErrUnknownOutcome, c.key, err)
	case c.late && !revoked:
		return fmt.Errorf("%w: the request for %s may still arrive", lock.ErrUnknownOutcome, c.key)
	}
	return nil
}

// remove deletes the key, whatever its revision.
func (c *claim) remove(ctx context.Context) error {
	_, sure, err := c.txn(ctx, Txn{Then: []Op{Delete(c.key)}})
	if !sure {
		c.s.retire() // a late request must not find a successor under the same key
	}
	return err
}

// held is the comparison that holds while the grant does.
func (c *claim) held() []Compare { return []Compare{{Key: c.key, CreateRevision: c.revision}} }
