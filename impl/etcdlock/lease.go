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
	t *ticket
}

var (
	_ lock.Lease   = (*Lease)(nil)
	_ lock.Renewer = (*Lease)(nil)
)

// Deadline implements [lock.Lease]. Unless the lease is fixed it is the deadline
// of the session, which all grants on it share.
func (l *Lease) Deadline() time.Time { return l.t.Deadline() }

// EntryKey returns the etcd key of this grant. Waiters have keys too, and later
// grants reuse them, so only [Lease.IsOwner] proves ownership.
func (l *Lease) EntryKey() string { return l.t.key }

// Release implements [lock.Lease]. It deletes only this grant's key, so a retry cannot
// harm a later grant. If it fails, the next successful renewal of the session deletes the
// key, or the key expires with the session.
func (l *Lease) Release(ctx context.Context) error {
	return l.t.lease.Release(ctx)
}

// Renew implements [lock.Renewer]. It renews the session, and with it all its grants,
// and checks that this grant still has its key.
func (l *Lease) Renew(ctx context.Context) error {
	if l.t.s.alive() && !l.t.clk.Now().Before(l.Deadline()) {
		l.End(lock.ErrLost) // the timer of a fixed lease is late
	}
	return l.t.lease.Renew(ctx)
}

// Deadline returns the local end of the ticket's lease.
func (t *ticket) Deadline() time.Time {
	if t.call.req.Fixed {
		return t.lease.Grant.Deadline()
	}
	return t.s.grant.Deadline()
}

// Renew implements lifecycle.Hold.
func (t *ticket) Renew(ctx context.Context) (time.Time, error) {
	if t.lease.Err() != nil {
		return time.Time{}, t.notHeld()
	}
	start, err := t.s.keepAlive(ctx)
	if err != nil {
		return time.Time{}, err
	}
	res, _, err := t.txn(ctx, Txn{If: t.isOwner()})
	switch {
	case err != nil:
		return time.Time{}, err
	case !res.Succeeded:
		t.s.drop(t)
		return time.Time{}, t.notHeld()
	case t.call.req.Fixed:
		return start.Add(t.call.req.TTL), nil
	}
	return time.Time{}, nil
}

// Release implements lifecycle.Hold.
//
// The delete is conditional, although a plain one is cheaper. Later tickets reuse the key, and
// an answer does not prove that no copy is under way: a proxy may have repeated the request.
func (t *ticket) Release(ctx context.Context, lost bool) error {
	if lost {
		t.abandonKey(ctx)
		return t.notHeld()
	}
	t.s.stopRenewalIfLast()
	res, certain, err := t.txn(ctx, Txn{If: t.isOwner(), Then: []Op{Delete(t.key)}})
	if !answered(err) && ctx.Err() != nil {
		return ctx.Err() // see lifecycle.Interruptible
	}
	defer t.s.detach(ctx, t)
	if err != nil || t.inFlight {
		t.s.orphan(t.key)
	}
	switch {
	case err != nil && !certain:
		return fmt.Errorf("%w: %w", lock.ErrUnknownOutcome, err)
	case err != nil || res.Succeeded:
		return err
	case !certain && t.s.alive():
		return nil // the session is alive, so an unanswered attempt has deleted the key
	}
	return fmt.Errorf("%w: the key is gone from etcd", lock.ErrNotHeld)
}

// abandonKey makes sure that no session renews the key of a lost lease. Usually that key is gone, or expires with its
// session. But after a pause, the release can find the deadline passed just before the answer to a renewal extends it.
func (t *ticket) abandonKey(ctx context.Context) {
	if t.call.req.Fixed || !t.s.alive() || !t.s.has(t) { // nothing renews the session of a fixed lease
		return
	}
	t.s.orphan(t.key)
	t.s.detach(ctx, t)
}

func (t *ticket) notHeld() error { return fmt.Errorf("%w: %w", lock.ErrNotHeld, t.lease.Err()) }
