// Code generated from impl/plain/internal/table-fixed/lock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/table-fixed/lock.go:6

import (
	"context"
	"crypto/rand" // rand.Text needs Go 1.24
	"database/sql"
	"errors"
	"time"
)

var (
	// ErrHeld means that no try within Wait found the lock free. If ctx
	// ends first, even on a busy lock, you get the error of ctx instead.
	ErrTableFixedHeld = twin.ErrHeld
	// ErrLost means that the lock ended before we released it.
	ErrTableFixedLost = twin.ErrLost
)

// Lock describes a lock. Set every field; only Wait may be zero.
type TableFixedLock struct {
	DB   *sql.DB       // has the table and function above; try pgx/stdlib
	Key  string        // the lock's name
	TTL  time.Duration // how long a dead holder blocks; try 30 s
	Wait time.Duration // how long to wait for the lock; 0 tries once
	Poll time.Duration // the pause between attempts; try 100 ms
}

// Work runs under the lock. It must stop as soon as ctx ends, which is
// after TTL at the latest. The cause is then ErrLost.
//
// Each holder gets a higher token. Send it with every write, and let the
// storage refuse one that is lower than the highest it has seen.
type TableFixedWork func(ctx context.Context, token int64) error

// lease is what a holder knows.
type tableFixedLease struct {
	owner string    // a random id, as in the row
	sent  time.Time // when we sent the request that began the TTL
	token int64
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l TableFixedLock) Do(ctx context.Context, work TableFixedWork) (err error) {
	if l.Key == "" || l.TTL <= 0 || l.Poll <= 0 {
		return errors.New("the lock needs a Key, a TTL and a Poll")
	}
	ours, err := l.acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { err = tableFixedCombine(err, l.release(ctx, ours)) }()

	expiry := ours.sent.Add(l.TTL) // counted from before the request
	held, stop := twin.WithDeadlineCause(ctx, expiry, ErrTableFixedLost)
	defer stop()
	err = work(held, ours.token)
	return tableFixedCombine(err, tableFixedLoss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func tableFixedLoss(held context.Context) error {
	if context.Cause(held) == ErrTableFixedLost {
		return ErrTableFixedLost
	}
	return nil
}

// acquire tries again and again, until Wait is over.
func (l TableFixedLock) acquire(ctx context.Context) (tableFixedLease, error) {
	giveUp := twin.After(ctx, l.Wait)
	for ctx.Err() == nil {
		ours, err := l.try(ctx)
		if err != ErrTableFixedHeld {
			return ours, err
		}
		switch twin.Select(ctx, twin.After(ctx, l.Poll), giveUp, ctx.Done()) {
		case 0:
		case 1:
			return tableFixedLease{}, ErrTableFixedHeld
		case 2:
		}
	}
	return tableFixedLease{}, ctx.Err()
}

const tableFixedAcquireSQL = `INSERT INTO locks (name, owner, token, expires_ms)
	VALUES ($1, $2, 1, now_ms() + $3)
	ON CONFLICT (name) DO UPDATE
	SET owner = $2, token = locks.token + 1, expires_ms = now_ms() + $3
	WHERE locks.expires_ms < now_ms()
	RETURNING token`

// try inserts the row, or takes it over if it has expired.
// It finishes even if ctx ends, or we might own the lock without knowing.
func (l TableFixedLock) try(ctx context.Context) (tableFixedLease, error) {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	ours := tableFixedLease{owner: twin.Text(ctx), sent: twin.Now(ctx)}
	err := l.DB.QueryRowContext(ctx, tableFixedAcquireSQL,
		l.Key, ours.owner, l.TTL.Milliseconds()).Scan(&ours.token)
	if err == sql.ErrNoRows { // neither inserted nor updated
		return tableFixedLease{}, ErrTableFixedHeld
	}
	return ours, err
}

// The row stays, because the next holder's token builds on it.
const tableFixedReleaseSQL = `UPDATE locks SET owner = '', expires_ms = 0
	WHERE name = $1 AND owner = $2 AND expires_ms >= now_ms()`

// release frees the lock, even if the caller has cancelled ctx.
func (l TableFixedLock) release(ctx context.Context, ours tableFixedLease) error {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	result, err := l.DB.ExecContext(ctx, tableFixedReleaseSQL, l.Key, ours.owner)
	if err != nil {
		return err
	}
	return tableFixedCheckOurs(result)
}

// checkOurs returns ErrLost if a statement found no row of ours.
func tableFixedCheckOurs(result sql.Result) error {
	rows, err := result.RowsAffected()
	if err == nil && rows == 0 {
		return ErrTableFixedLost
	}
	return err
}

// combine joins two errors. If both report the loss, it keeps the first.
func tableFixedCombine(err, next error) error {
	if errors.Is(err, ErrTableFixedLost) && errors.Is(next, ErrTableFixedLost) {
		return err
	}
	return errors.Join(err, next)
}

var _ = rand.Text // keeps the import in use
