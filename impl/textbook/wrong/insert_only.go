// Code generated from impl/textbook/intable/lock.go, and now frozen. DO NOT EDIT.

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

// take inserts the row. If it exists, the statement changes nothing and the error is sql.ErrNoRows.
func (l InsertOnly) take(ctx context.Context, key, owner string) (token lock.Token, err error) {
	ctx, cancel := l.Clock.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	err = l.DB.QueryRowContext(ctx, `INSERT INTO locks (name, owner, token) VALUES ($1, $2, 1) -- unless the row exists
		ON CONFLICT (name) DO NOTHING RETURNING token`, key, owner).Scan(&token)
	return token, err
}

// free deletes the row if it is ours.
func (h *insertOnlyHolder) free(ctx context.Context) error {
	ctx, cancel := h.Clock.WithTimeout(ctx, h.TTL/3)
	defer cancel()
	result, err := h.DB.ExecContext(ctx, "DELETE FROM locks WHERE name = $1 AND owner = $2", h.Key(), h.Owner())
	return h.needRow(result, err)
}

// TryAcquire tries once. With lock.WithFixedLease, nothing renews the row.
func (l InsertOnly) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	request := lock.NewRequest(opts...)
	if err := l.check(key, request); err != nil {
		return nil, err
	}
	l = l.withDefaults(request)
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
	// A Grant is our local belief that we hold the lock; it sends nothing. Only End ends this one.
	grant := lock.NewGrant(l.Clock, lock.GrantInfo{
		Key: key, Owner: owner, Token: token, HasToken: true}) // no deadline, and no renewals
	h := &insertOnlyHolder{InsertOnly: l, Grant: grant}
	return h, nil
}

// Acquire tries again and again while another client holds the lock.
func (l InsertOnly) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
	l = l.withDefaults(lock.NewRequest(opts...))
	for {
		h, err := l.TryAcquire(ctx, key, opts...)
		if !errors.Is(err, lock.ErrHeld) {
			return h, err
		}
		if l.Clock.Sleep(ctx, l.Poll) != nil { // the caller has stopped waiting
			return nil, fmt.Errorf("%w: %w", err, ctx.Err())
		}
	}
}

// Release frees the lock.
func (h *insertOnlyHolder) Release(ctx context.Context) error {
	wasHeld := h.End(lock.ErrReleased)
	if !wasHeld && errors.Is(h.Err(), lock.ErrReleased) { // a second call
		return lock.ErrNotHeld
	}
	err := h.free(context.WithoutCancel(ctx)) // even if the caller has been cancelled
	if !wasHeld {
		return lock.ErrNotHeld
	}
	return err
}

// needRow returns lock.ErrNotHeld for a statement that matched no row.
func (h *insertOnlyHolder) needRow(result sql.Result, err error) error {
	if err != nil {
		return err
	}
	rows, err := result.RowsAffected()
	if err == nil && rows == 0 {
		return lock.ErrNotHeld
	}
	return err
}

// insertOnlyHolder is a lock.Lease. It inherits the fields and methods of both its parts.
type insertOnlyHolder struct {
	InsertOnly
	*lock.Grant
}

// InsertOnly implements lock.Locker. Only DB is required.
type InsertOnly struct {
	DB     *sql.DB
	TTL    time.Duration // how long the row stays held without a renewal; default 30 s
	Poll   time.Duration // the pause between a waiter's attempts; default 100 ms
	Clock  clock.Clock   // default: real time
	Owners lock.Owners   // default: random ids
}

func (l InsertOnly) withDefaults(request lock.Request) InsertOnly {
	l.TTL = cmp.Or(request.TTL, l.TTL, 30*time.Second) // the first that is not zero
	l.Poll = cmp.Or(l.Poll, 100*time.Millisecond)
	l.Clock = clock.Or(l.Clock)
	return l
}

func (l InsertOnly) check(key string, request lock.Request) error {
	if key == "" || request.TTL < 0 || request.Owner != "" { // naming an owner asks for re-entry
		return fmt.Errorf("%w: an empty key, a negative TTL, or re-entry", lock.ErrInvalid)
	}
	return nil
}
