package engine

import (
	"context"
	"time"

	"github.com/lockstep-sim/lockstep/impl/lock"
)

// confirmation records a successful [Ticket.confirm]. On an ensemble, every lease counts from one.
// docs/reference/zookeeper.md has the argument.
type confirmation struct {
	session int64
	sent    time.Time
}

// confirm brings the client's server up to date. On an ensemble it also proves that the leader had
// a majority, and has heard of the client's earlier requests. No read proves either.
func (t *Ticket) confirm(ctx context.Context, path string) error {
	session, sent := t.conn.Session(), t.clk.Now()
	if err := t.conn.Sync(ctx, path); err != nil || !session.Ensemble() {
		return err
	}
	// A leader answers a sync alone, but a write needs a majority, even one that fails.
	// No node has this path, which lacks a number.
	absent, _ := Protected{}.Node(t)
	if err := t.conn.Delete(ctx, absent); ignoreNoNode(err) != nil {
		return err
	}
	t.confirmed.Store(&confirmation{session.ID, sent})
	return nil
}

// confirmGrant makes the first lease on an ensemble count from a confirmation. It reuses the
// latest one unless a renewal would be due, so a busy client sends few.
func (t *Ticket) confirmGrant(ctx context.Context) error {
	if !t.session.Ensemble() {
		return nil
	}
	last := t.confirmed.Load()
	if last != nil && last.session == t.session.ID && t.clk.Now().Sub(last.sent) < t.renewalInterval() {
		t.contact = last.sent
		return nil
	}
	t.aliveUntil = time.Time{} // it came from a read, so an expiry now may well be a timeout
	err := t.retry(ctx, func(ctx context.Context) error { return t.confirm(ctx, t.parent) })
	if err == nil && t.sessionChanged() {
		return lock.ErrSessionExpired
	}
	return err
}

// renewalInterval is a third of the session timeout. On an ensemble it is a sixth, because
// each renewal gains less time.
func (t *Ticket) renewalInterval() time.Duration {
	if t.session.Ensemble() {
		return t.session.Timeout / 6
	}
	return t.session.Timeout / 3
}
