// Code generated from impl/plain/internal/application-clock/lock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/application-clock/lock.go:6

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
	ErrApplicationClockHeld = twin.ErrHeld
	// ErrLost means that the lock ended before we released it.
	ErrApplicationClockLost = twin.ErrLost
)

// Lock describes a lock. Set every field; only Wait may be zero.
type ApplicationClockLock struct {
	DB   *sql.DB       // has the table and function above; try pgx/stdlib
	Key  string        // the lock's name
	TTL  time.Duration // how long a dead holder blocks; try 30 s
	Wait time.Duration // how long to wait for the lock; 0 tries once
	Poll time.Duration // the pause between attempts; try 100 ms
}

// Work runs under the lock. It must stop as soon as ctx ends, because the
// lock is then lost (the cause is ErrLost) or no longer renewed.
//
// Each holder gets a higher token. Send it with every write, and let the
// storage refuse one that is lower than the highest it has seen.
type ApplicationClockWork func(ctx context.Context, token int64) error

// lease is what a holder knows.
type applicationClockLease struct {
	owner string    // a random id, as in the row
	sent  time.Time // when we sent the request that began the TTL
	token int64
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l ApplicationClockLock) Do(ctx context.Context, work ApplicationClockWork) (err error) {
	if l.Key == "" || l.TTL <= 0 || l.Poll <= 0 {
		return errors.New("the lock needs a Key, a TTL and a Poll")
	}
	ours, err := l.acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { err = applicationClockCombine(err, l.release(ctx, ours)) }()

	held, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	twin.Go(ctx, l.watchdog, held, ours, func() { stop(ErrApplicationClockLost) })
	err = work(held, ours.token)
	return applicationClockCombine(err, applicationClockLoss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func applicationClockLoss(held context.Context) error {
	if context.Cause(held) == ErrApplicationClockLost {
		return ErrApplicationClockLost
	}
	return nil
}

// acquire tries again and again, until Wait is over.
func (l ApplicationClockLock) acquire(ctx context.Context) (applicationClockLease, error) {
	giveUp := twin.After(ctx, l.Wait)
	for ctx.Err() == nil {
		ours, err := l.try(ctx)
		if err != ErrApplicationClockHeld {
			return ours, err
		}
		switch twin.Select(ctx, twin.After(ctx, l.Poll), giveUp, ctx.Done()) {
		case 0:
		case 1:
			return applicationClockLease{}, ErrApplicationClockHeld
		case 2:
		}
	}
	return applicationClockLease{}, ctx.Err()
}

const applicationClockAcquireSQL = `INSERT INTO locks (name, owner, token, expires_ms)
	VALUES ($1, $2, 1, $3 + $4)
	ON CONFLICT (name) DO UPDATE
	SET owner = $2, token = locks.token + 1, expires_ms = $3 + $4
	WHERE locks.expires_ms < $3
	RETURNING token`

// try inserts the row, or takes it over if it has expired.
// It finishes even if ctx ends, or we might own the lock without knowing.
func (l ApplicationClockLock) try(ctx context.Context) (applicationClockLease, error) {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	ours := applicationClockLease{owner: twin.Text(ctx), sent: twin.Now(ctx)}
	err := l.DB.QueryRowContext(ctx, applicationClockAcquireSQL, l.Key, ours.owner,
		twin.UnixMilli(ctx), l.TTL.Milliseconds()).Scan(&ours.token)
	if err == sql.ErrNoRows { // neither inserted nor updated
		return applicationClockLease{}, ErrApplicationClockHeld
	}
	return ours, err
}

// watchdog renews the row every third of its TTL, until ctx ends. It
// calls lost if the row is taken, or if a TTL passes without renewal.
// After any other error, the next try may still be in time.
func (l ApplicationClockLock) watchdog(ctx context.Context, ours applicationClockLease, lost func()) {
	// This timer fires on time even while the database does not answer.
	expiry := twin.AfterFunc(ctx, twin.Until(ctx, ours.sent.Add(l.TTL)), lost)
	defer expiry.Stop()
	for applicationClockSleepUntil(ctx, ours.sent.Add(l.TTL/3)) {
		ours.sent = twin.Now(ctx)
		err := l.renew(ctx, ours)
		if err == nil {
			expiry.Reset(twin.Until(ctx, ours.sent.Add(l.TTL)))
		} else if err == ErrApplicationClockLost {
			lost()
			return
		}
	}
}

const applicationClockRenewSQL = `UPDATE locks SET expires_ms = $1 + $2
	WHERE name = $3 AND owner = $4 AND expires_ms >= $1`

func (l ApplicationClockLock) renew(ctx context.Context, ours applicationClockLease) error {
	ctx, cancel := twin.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	result, err := l.DB.ExecContext(ctx, applicationClockRenewSQL,
		twin.UnixMilli(ctx), l.TTL.Milliseconds(), l.Key, ours.owner)
	if err != nil {
		return err
	}
	return applicationClockCheckOurs(result)
}

// The row stays, because the next holder's token builds on it.
const applicationClockReleaseSQL = `UPDATE locks SET owner = '', expires_ms = 0
	WHERE name = $1 AND owner = $2 AND expires_ms >= $3`

// release frees the lock, even if the caller has cancelled ctx.
func (l ApplicationClockLock) release(ctx context.Context, ours applicationClockLease) error {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	result, err := l.DB.ExecContext(ctx, applicationClockReleaseSQL,
		l.Key, ours.owner, twin.UnixMilli(ctx))
	if err != nil {
		return err
	}
	return applicationClockCheckOurs(result)
}

// checkOurs returns ErrLost if a statement found no row of ours.
func applicationClockCheckOurs(result sql.Result) error {
	rows, err := result.RowsAffected()
	if err == nil && rows == 0 {
		return ErrApplicationClockLost
	}
	return err
}

// sleepUntil waits until t. It returns false if ctx ends first.
func applicationClockSleepUntil(ctx context.Context, t time.Time) bool {
	switch twin.Select(ctx, twin.After(ctx, twin.Until(ctx, t)), ctx.Done()) {
	case 0:
	case 1:
	}
	return ctx.Err() == nil
}

// combine joins two errors. If both report the loss, it keeps the first.
func applicationClockCombine(err, next error) error {
	if errors.Is(err, ErrApplicationClockLost) && errors.Is(next, ErrApplicationClockLost) {
		return err
	}
	return errors.Join(err, next)
}

var _ = rand.Text // keeps the import in use
