// Code generated from impl/plain/internal/mixed-clocks/lock.go. DO NOT EDIT.

package locks

import "github.com/lockstep-sim/lockstep/sim/internal/twin"

//line ../../../../impl/plain/internal/mixed-clocks/lock.go:6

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
	ErrMixedClocksHeld = twin.ErrHeld
	// ErrLost means that the lock ended before we released it.
	ErrMixedClocksLost = twin.ErrLost
)

// Lock describes a lock. Set every field; only Wait may be zero.
type MixedClocksLock struct {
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
type MixedClocksWork func(ctx context.Context, token int64) error

// lease is what a holder knows.
type mixedClocksLease struct {
	owner string    // a random id, as in the row
	sent  time.Time // when we sent the request that began the TTL
	token int64
}

// Do takes the lock, calls work, and releases the lock. Its error joins
// those of work and of the release. If the lock was lost, the error matches
// ErrLost, even if work succeeded: another holder may have worked too.
func (l MixedClocksLock) Do(ctx context.Context, work MixedClocksWork) (err error) {
	if l.Key == "" || l.TTL <= 0 || l.Poll <= 0 {
		return errors.New("the lock needs a Key, a TTL and a Poll")
	}
	ours, err := l.acquire(ctx)
	if err != nil {
		return err
	}
	defer func() { err = mixedClocksCombine(err, l.release(ctx, ours)) }()

	held, stop := context.WithCancelCause(ctx)
	defer stop(nil)
	twin.Go(ctx, l.watchdog, held, ours, func() { stop(ErrMixedClocksLost) })
	err = work(held, ours.token)
	return mixedClocksCombine(err, mixedClocksLoss(held))
}

// loss returns ErrLost if that is why held has ended, and otherwise nil.
func mixedClocksLoss(held context.Context) error {
	if context.Cause(held) == ErrMixedClocksLost {
		return ErrMixedClocksLost
	}
	return nil
}

// acquire tries again and again, until Wait is over.
func (l MixedClocksLock) acquire(ctx context.Context) (mixedClocksLease, error) {
	giveUp := twin.After(ctx, l.Wait)
	for ctx.Err() == nil {
		ours, err := l.try(ctx)
		if err != ErrMixedClocksHeld {
			return ours, err
		}
		switch twin.Select(ctx, twin.After(ctx, l.Poll), giveUp, ctx.Done()) {
		case 0:
		case 1:
			return mixedClocksLease{}, ErrMixedClocksHeld
		case 2:
		}
	}
	return mixedClocksLease{}, ctx.Err()
}

const mixedClocksAcquireSQL = `INSERT INTO locks (name, owner, token, expires_ms)
	VALUES ($1, $2, 1, now_ms() + $3)
	ON CONFLICT (name) DO UPDATE
	SET owner = $2, token = locks.token + 1, expires_ms = now_ms() + $3
	WHERE locks.expires_ms < $4
	RETURNING token`

// try inserts the row, or takes it over if it has expired.
// It finishes even if ctx ends, or we might own the lock without knowing.
func (l MixedClocksLock) try(ctx context.Context) (mixedClocksLease, error) {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	ours := mixedClocksLease{owner: twin.Text(ctx), sent: twin.Now(ctx)}
	now := twin.UnixMilli(ctx)
	err := l.DB.QueryRowContext(ctx, mixedClocksAcquireSQL,
		l.Key, ours.owner, l.TTL.Milliseconds(), now).Scan(&ours.token)
	if err == sql.ErrNoRows { // neither inserted nor updated
		return mixedClocksLease{}, ErrMixedClocksHeld
	}
	return ours, err
}

// watchdog renews the row every third of its TTL, until ctx ends. It
// calls lost if the row is taken, or if a TTL passes without renewal.
// After any other error, the next try may still be in time.
func (l MixedClocksLock) watchdog(ctx context.Context, ours mixedClocksLease, lost func()) {
	// This timer fires on time even while the database does not answer.
	expiry := twin.AfterFunc(ctx, twin.Until(ctx, ours.sent.Add(l.TTL)), lost)
	defer expiry.Stop()
	for mixedClocksSleepUntil(ctx, ours.sent.Add(l.TTL/3)) {
		ours.sent = twin.Now(ctx)
		err := l.renew(ctx, ours)
		if err == nil {
			expiry.Reset(twin.Until(ctx, ours.sent.Add(l.TTL)))
		} else if err == ErrMixedClocksLost {
			lost()
			return
		}
	}
}

const mixedClocksRenewSQL = `UPDATE locks SET expires_ms = now_ms() + $1
	WHERE name = $2 AND owner = $3 AND expires_ms >= now_ms()`

func (l MixedClocksLock) renew(ctx context.Context, ours mixedClocksLease) error {
	ctx, cancel := twin.WithTimeout(ctx, l.TTL/3)
	defer cancel()
	result, err := l.DB.ExecContext(ctx, mixedClocksRenewSQL,
		l.TTL.Milliseconds(), l.Key, ours.owner)
	if err != nil {
		return err
	}
	return mixedClocksCheckOurs(result)
}

// The row stays, because the next holder's token builds on it.
const mixedClocksReleaseSQL = `UPDATE locks SET owner = '', expires_ms = 0
	WHERE name = $1 AND owner = $2 AND expires_ms >= now_ms()`

// release frees the lock, even if the caller has cancelled ctx.
func (l MixedClocksLock) release(ctx context.Context, ours mixedClocksLease) error {
	ctx, cancel := twin.WithTimeout(context.WithoutCancel(ctx), l.TTL/3)
	defer cancel()
	result, err := l.DB.ExecContext(ctx, mixedClocksReleaseSQL, l.Key, ours.owner)
	if err != nil {
		return err
	}
	return mixedClocksCheckOurs(result)
}

// checkOurs returns ErrLost if a statement found no row of ours.
func mixedClocksCheckOurs(result sql.Result) error {
	rows, err := result.RowsAffected()
	if err == nil && rows == 0 {
		return ErrMixedClocksLost
	}
	return err
}

// sleepUntil waits until t. It returns false if ctx ends first.
func mixedClocksSleepUntil(ctx context.Context, t time.Time) bool {
	switch twin.Select(ctx, twin.After(ctx, twin.Until(ctx, t)), ctx.Done()) {
	case 0:
	case 1:
	}
	return ctx.Err() == nil
}

// combine joins two errors. If both report the loss, it keeps the first.
func mixedClocksCombine(err, next error) error {
	if errors.Is(err, ErrMixedClocksLost) && errors.Is(next, ErrMixedClocksLost) {
		return err
	}
	return errors.Join(err, next)
}

var _ = rand.Text // keeps the import in use
