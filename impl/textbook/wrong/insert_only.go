// Code generated from impl/textbook/intable/lock.go and insert_only.diff. DO NOT EDIT.

// WRONG ON PURPOSE. The row has no expiry, so nothing frees the lock of a dead holder (lesson database/01).

package wrong

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-sim/lockstep/impl/clock"
	"github.com/lockstep-sim/lockstep/impl/lock"
)

// InsertOnly implements lock.Locker. Only DB is required.
type InsertOnly struct {
	DB     *sql.DB
	TTL    time.Duration // how long the row stays held without a renewal; default 30 s
	Poll   time.Duration // the pause between a waiter's attempts; default 100 ms
	Clock  clock.Clock   // default: real time
	Owners lock.Owners   // default: random ids
}

// Acquire tries again and again while another client holds the lock.
func (l InsertOnly) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	for {
		h, err := l.TryAcquire(ctx, key, opts...)
		if !errors.Is(err, lock.ErrHeld) {
			return h, err
		}
		if clock.Or(l.Clock).Sleep(ctx, cmp.Or(l.Poll, 100*time.Millisecond)) != nil {
			return nil, fmt.Errorf("%w: %w", err, ctx.Err())
		}
	}
}

// TryAcquire tries once. With lock.WithFixedLease, nothing renews the row.
func (l InsertOnly) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	opt := lock.NewRequest(opts...)
	if key == "" || opt.TTL < 0 || opt.Owner != "" { // naming an owner asks for re-entry
		return nil, fmt.Errorf("%w: an empty key, a negative TTL, or re-entry", lock.ErrInvalid)
	}
	l.TTL, l.Clock = cmp.Or(opt.TTL, l.TTL, 30*time.Second), clock.Or(l.Clock)
	owner, sent := l.Owners.New(), l.Clock.Now()
	token, err := l.take(ctx, key, owner)
	deadline := sent.Add(l.TTL) // counted from before the request, so we give up before the database does
	if errors.Is(err, sql.ErrNoRows) {
		err = lock.ErrHeld
	} else if err == nil && !l.Clock.Now().Before(deadline) {
		err = lock.ErrLost // we were paused, and the row may have expired already
	}
	if err != nil {
		return nil, fmt.Errorf("%w: %w", lock.ErrNotAcquired, err)
	}
	h := &insertOnlyHolder{l, lock.NewGrant(l.Clock, lock.GrantInfo{
		Key: key, Owner: owner, Token: token, HasToken: true})} // no deadline, and no renewals
	return h, nil
}

// take inserts the row. If it exists, the statement changes nothing and the error is sql.ErrNoRows.
func (l InsertOnly) take(ctx context.Context, key, owner string) (token lock.Token, err error) {
	ctx, cancel := l.Clock.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	err = l.DB.QueryRowContext(ctx, `INSERT INTO locks (name, owner, token) VALUES ($1, $2, 1) -- unless the row exists
		ON CONFLICT (name) DO NOTHING RETURNING token`, key, owner).Scan(&token)
	return token, err
}

// insertOnlyHolder is a lock.Lease. Its Grant is our local belief: End ends it, and so does the deadline.
type insertOnlyHolder struct {
	InsertOnly
	*lock.Grant
}

// Release frees the lock.
func (h *insertOnlyHolder) Release(ctx context.Context) error {
	wasHeld := h.End(lock.ErrReleased)
	if !wasHeld && errors.Is(h.Err(), lock.ErrReleased) { // a second call
		return lock.ErrNotHeld
	}
	err := h.free(context.WithoutCancel(ctx))
	if !wasHeld {
		return lock.ErrNotHeld
	}
	return err
}

// free deletes the row if it is ours.
func (h *insertOnlyHolder) free(ctx context.Context) error {
	ctx, cancel := h.Clock.WithTimeout(ctx, h.TTL/3)
	defer cancel()
	result, err := h.DB.ExecContext(ctx, "DELETE FROM locks WHERE name = $1 AND owner = $2", h.Key(), h.Owner())
	return h.needRow(result, err)
}

// needRow returns lock.ErrNotHeld for a statement that matched no row.
func (*insertOnlyHolder) needRow(result sql.Result, err error) error {
	if err != nil {
		return err
	}
	if rows, err := result.RowsAffected(); err != nil || rows > 0 {
		return err
	}
	return lock.ErrNotHeld
}
