// Package intable is a deprecated lock in a table of PostgreSQL 14 or later: a row with an owner
// and an expiry. The holder keeps moving the expiry. Once it has passed by the database's clock,
// any client can take the row over, so a dead holder blocks the others for one TTL at most.
//
//	CREATE TABLE locks (name text PRIMARY KEY, owner text, token bigint, expires_ms bigint);
//	CREATE FUNCTION now_ms() RETURNS bigint RETURN floor(extract(epoch FROM clock_timestamp()) * 1000);
//
// The production package sqllock adds what is missing here ("lockstep redis/20" opens a lesson):
//   - Wake-ups: waiters poll, in no order (redis/20).
//   - Recovery: an error ends Acquire, and a lost reply leaves the row held for one TTL (zookeeper/06).
//   - Clean-up: rows are never deleted (database/02).
//   - MySQL (database/01), Inspect (why/06), events and Close.
//
// With either package, a paused holder can outlive its lease, so the storage must check fencing
// tokens (fencing/01). A jump of the database's clock ends leases early or late (database/03).
//
// Deprecated: read and copy impl/plain/intable, or import impl/sqllock.
package intable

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

// take inserts the row, or takes over an expired one and increments its token. If the row is
// held, the statement changes nothing and the error is sql.ErrNoRows.
func (l Locker) take(ctx context.Context, key, owner string) (token lock.Token, err error) {
	ctx, cancel := l.Clock.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	err = l.DB.QueryRowContext(ctx, `INSERT INTO locks (name, owner, token, expires_ms) -- or take over an expired row
		VALUES ($1, $2, 1, now_ms() + $3)
		ON CONFLICT (name) DO UPDATE SET owner = $2, token = locks.token + 1, expires_ms = now_ms() + $3
		WHERE locks.expires_ms < now_ms()
		RETURNING token`, key, owner, l.TTL.Milliseconds()).Scan(&token)
	return token, err
}

// renew gives the row a full TTL if it is still ours, and returns our new deadline.
func (h *holder) renew(ctx context.Context) (time.Time, error) {
	deadline := h.Clock.Now().Add(h.TTL)
	result, err := h.DB.ExecContext(ctx, `UPDATE locks SET expires_ms = now_ms() + $1 -- if the row is still ours
		WHERE name = $2 AND owner = $3 AND expires_ms >= now_ms()`, h.TTL.Milliseconds(), h.Key(), h.Owner())
	return deadline, h.needRow(result, err)
}

// free clears the row if it is still ours. The row stays, because the next token builds on it.
func (h *holder) free(ctx context.Context) error {
	ctx, cancel := h.Clock.WithTimeout(ctx, h.TTL/3)
	defer cancel()
	result, err := h.DB.ExecContext(ctx, `UPDATE locks SET owner = '', expires_ms = 0 -- if the row is still ours
		WHERE name = $1 AND owner = $2 AND expires_ms >= now_ms()`, h.Key(), h.Owner())
	return h.needRow(result, err)
}

// TryAcquire tries once. With lock.WithFixedLease, nothing renews the row.
func (l Locker) TryAcquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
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
	// A Grant is our local belief that we hold the lock; it sends nothing. A timer ends it at the
	// deadline, each renewal moves the deadline, and End ends it at once. The caller watches its Done and Err.
	grant := lock.NewGrant(l.Clock, lock.GrantInfo{
		Key: key, Owner: owner, Deadline: deadline, Token: token, HasToken: true})
	h := &holder{Locker: l, Grant: grant}
	if !request.Fixed { // call renew every third of the TTL, and sooner after an error
		lock.StartWatchdog(l.Clock, grant, lock.Renewal{From: sent, Every: l.TTL / 3, Timeout: l.TTL / 3, Renew: h.renew})
	}
	return h, nil
}

// Acquire tries again and again while another client holds the lock.
func (l Locker) Acquire(ctx context.Context, key string, opts ...lock.Option) (lock.Lease, error) {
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

// Release stops the watchdog and frees the lock. lock.ErrNotHeld means that the lease had ended.
func (h *holder) Release(ctx context.Context) error {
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
func (h *holder) needRow(result sql.Result, err error) error {
	if err != nil {
		return err
	}
	rows, err := result.RowsAffected()
	if err == nil && rows == 0 {
		return lock.ErrNotHeld
	}
	return err
}

// holder is a lock.Lease. It inherits the fields and methods of both its parts.
type holder struct {
	Locker
	*lock.Grant
}

// Locker implements lock.Locker. Only DB is required.
type Locker struct {
	DB     *sql.DB
	TTL    time.Duration // how long the row stays held without a renewal; default 30 s
	Poll   time.Duration // the pause between a waiter's attempts; default 100 ms
	Clock  clock.Clock   // default: real time
	Owners lock.Owners   // default: random ids
}

func (l Locker) withDefaults(request lock.Request) Locker {
	l.TTL = cmp.Or(request.TTL, l.TTL, 30*time.Second) // the first that is not zero
	l.Poll = cmp.Or(l.Poll, 100*time.Millisecond)
	l.Clock = clock.Or(l.Clock)
	return l
}

func (l Locker) check(key string, request lock.Request) error {
	if key == "" || request.TTL < 0 || request.Owner != "" { // naming an owner asks for re-entry
		return fmt.Errorf("%w: an empty key, a negative TTL, or re-entry", lock.ErrInvalid)
	}
	return nil
}
