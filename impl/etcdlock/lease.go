package etcdlock

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// Lease is one grant of a lock: a [lock.Lease] and a [lock.Renewer].
type Lease struct {
	*lock.Grant
	c *claim
}

var (
	_ lock.Lease   = (*Lease)(nil)
	_ lock.Renewer = (*Lease)(nil)
)

// Deadline implements [lock.Lease]. Unless the lease is fixed it is the deadline
// of the session, which all grants on it share.
func (l *Lease) Deadline() time.Time { return l.c.Deadline() }

// EntryKey returns the etcd key of this grant. Waiters have keys too, and later
// grants reuse them, so only [Lease.IsOwner] proves ownership.
func (l *Lease) EntryKey() string { return l.c.key }

// Release implements [lock.Lease]. It deletes the key of this grant and nothing
// else: repeated after a lost answer it cannot touch a later grant. If it fails,
// the key is deleted with the next renewal of the session that succeeds, or
// vanishes with the session.
func (l *Lease) Release(ctx context.Context) error {
	l.c.s.alive()
	return l.c.lease.Release(ctx)
}

// Renew implements [lock.Renewer]. It renews the session, and with it all grants
// that live on it, and makes sure that this grant still has its key.
func (l *Lease) Renew(ctx context.Context) error {
	if l.c.s.alive() && !l.c.clk.Now().Before(l.Deadline()) {
		l.End(lock.ErrLost) // the timer of a fixed lease is late
	}
	return l.c.lease.Renew(ctx)
}

// Deadline returns the local end of the claim's lease.
func (c *claim) Deadline() time.Time {
	if c.call.req.Fixed {
		return c.lease.Grant.Deadline()
	}
	return c.s.life.Deadline()
}

// Renew implements lifecycle.Hold.
func (c *claim) Renew(ctx context.Context) (time.Time, error) {
	if c.lease.Err() != nil {
		return time.Time{}, c.ended()
	}
	start, err := c.s.prolong(ctx)
	if err != nil {
		return time.Time{}, err
	}
	res, _, err := c.txn(ctx, Txn{If: c.held()})
	switch {
	case err != nil:
		return time.Time{}, err
	case !res.Succeeded:
		c.s.lose(c)
		return time.Time{}, c.ended()
	case c.call.req.Fixed:
		return start.Add(c.call.req.TTL), nil
	}
	return time.Time{}, nil
}

// Release implements lifecycle.Hold. The key of a lost lease is gone, or goes with
// its session.
func (c *claim) Release(ctx context.Context, lost bool) error {
	if lost {
		return c.ended()
	}
	c.s.quiesce()
	res, sure, err := c.txn(ctx, Txn{If: c.held(), Then: []Op{Delete(c.key)}})
	if !answered(err) && ctx.Err() != nil {
		return ctx.Err() // the life cycle calls again, in the background
	}
	defer c.s.detach(ctx, c)
	if err != nil || c.late {
		c.s.orphan(c.key)
	}
	switch {
	case err != nil && !sure:
		return fmt.Errorf("%w: %w", lock.ErrUnknownOutcome, err)
	case err != nil || res.Succeeded:
		return err
	case !sure && c.s.alive():
		return nil // the session has lived on, so an unanswered attempt did it
	}
	return fmt.Errorf("%w: the key is gone from etcd", lock.ErrNotHeld)
}

func (c *claim) ended() error { return fmt.Errorf("%w: %w", lock.ErrNotHeld, c.lease.Err()) }
